package io.partita.engine.partitions.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.SteppedExecutor;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The time of creation, by which snapshots tell tables apart. */
final class CreationTimeTest {
    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

    private volatile Instant now = START;
    private final ItemStore store = EmbeddedStore.open(
            OrderedStores.inMemory(), EmbeddedOptions.DEFAULT, () -> now, new SteppedExecutor(), Runnable::run);

    @AfterEach
    void close() {
        store.close();
    }

    private Instant create(String name) {
        return store.createTable(TableDefinition.of(name, Samples.PK)).created();
    }

    @Test
    void noTwoTablesShareAMillisecond() {
        assertThat(create("first")).isEqualTo(START);
        assertThat(create("second")).isEqualTo(START.plusMillis(1));
        now = START.plusMillis(1);
        assertThat(create("third")).isEqualTo(START.plusMillis(2));
        now = START.plusMillis(9);
        assertThat(create("fourth")).isEqualTo(now);
    }

    @Test
    void aClockThatWasSetBackCountsAtOnce() {
        create("first");
        now = START.minusSeconds(60);
        assertThat(create("second")).isEqualTo(now);
    }
}
