package io.partita.planner.queries.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeapSizeTest {
    @ParameterizedTest
    @ValueSource(ints = {8, 32, 40, 4_000})
    void oneWideCharacterDoublesTheBytesOfAText(int length) {
        long empty = HeapSize.of(AttributeValue.of(""));
        assertThat(HeapSize.of(AttributeValue.of("é".repeat(length)))).isEqualTo(empty + length);
        assertThat(HeapSize.of(AttributeValue.of("a".repeat(length - 1) + "€"))).isEqualTo(empty + 2L * length);
    }
}
