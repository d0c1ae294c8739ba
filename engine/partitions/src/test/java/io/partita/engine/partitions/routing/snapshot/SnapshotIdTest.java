package io.partita.engine.partitions.routing.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of all releases read each other's ids. */
final class SnapshotIdTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 35, 37, Long.MAX_VALUE, Long.MIN_VALUE + 1, -1})
    void hasItsNumbersInBase36(long view) {
        SnapshotId id = new SnapshotId(view, List.of(0, 36));

        assertThat(id.encode().id()).isEqualTo(Long.toUnsignedString(view, 36) + ".0.10");
        assertThat(SnapshotId.decode(new Snapshot(id.encode().id() + ".0"))).isEqualTo(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "a.", ".1", "a..1", "-1.0", "a.-1", "a.zzzzzzzz", "zzzzzzzzzzzzzz.0", "a b"})
    void refusesOtherText(String text) {
        assertThatThrownBy(() -> SnapshotId.decode(new Snapshot(text))).isInstanceOf(StoreException.class);
    }
}
