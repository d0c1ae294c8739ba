package io.partita.engine.api.reduction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.StoreException;
import org.junit.jupiter.api.Test;

final class ReductionTest {

    @Test
    void aRequestCannotAskForThePagesOfOneProcess() {
        assertThat(Reduction.parse("16 /w==").megabytes()).isEqualTo(16);
        assertThatThrownBy(() -> Reduction.parse("17 /w=="))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("from 1 to 16");
    }
}
