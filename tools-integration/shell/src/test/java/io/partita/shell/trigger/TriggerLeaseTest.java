package io.partita.shell.trigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TriggerLeaseTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private long nanos;

    @AfterEach
    void close() {
        store.close();
    }

    private OwnedItem item(String owner) {
        return new OwnedItem(store, "orders/a", AttributeValue.of(owner));
    }

    @Test
    void onlySilenceEndsALease() {
        TriggerLease first = new TriggerLease(item("first"), () -> nanos);
        TriggerLease second = new TriggerLease(item("second"), () -> nanos);
        assertThat(first.take()).isNotNull();
        for (int i = 0; i < 10; i++) {
            nanos += TriggerLease.RENEWAL.toNanos();
            first.renewIfDue();
            assertThat(second.take()).isNull();
        }
        nanos += TriggerLease.LENGTH.toNanos();
        assertThat(second.take()).isNotNull();
        assertThatThrownBy(first::renewIfDue).hasMessageContaining("conditional");
        second.release();
        assertThat(first.take()).isNotNull();
    }

    @Test
    void aReplacedProcessCannotMoveACheckpoint() {
        TriggerProgress progress = TriggerProgress.beginning(StreamId.of("orders", NOON), Instant.EPOCH, Map.of());
        Checkpoints first = new Checkpoints(item("first"), progress, () -> NOON);
        assertThat(first.claim("shard").number()).isNull();
        first.save("shard", "1");
        assertThat(new Checkpoints(item("second"), progress, () -> NOON)
                        .claim("shard")
                        .number())
                .isEqualTo("1");
        assertThatThrownBy(() -> first.save("shard", "2")).hasMessageContaining("conditional");
    }
}
