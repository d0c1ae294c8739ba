package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What frozen states ask of RocksDB. */
class StateCostTest {
    private static final byte[] KEPT = {1};
    private static final byte[] CHANGED = {2};

    @TempDir
    private Path directory;

    @Test
    void statesShareOneSnapshotUntilTheNextCommit() {
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            List<OrderedStore.State> states = List.of(store.freeze(), store.freeze(), store.freeze());
            assertThat(snapshots(store)).isOne();

            states.forEach(OrderedStore.State::close);
            put(store, CHANGED);
            assertThat(snapshots(store)).isZero();
        }
    }

    @Test
    void anEarlierStateTakesUnchangedRowsFromTheCache() {
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            put(store, KEPT);
            OrderedStore.State state = store.freeze();
            byte[] first = state.multiGet(List.of(KEPT)).get(0);
            put(store, CHANGED);

            assertThat(store.get(CHANGED)).isNotNull();
            assertThat(state.get(KEPT)).isSameAs(first);
            assertThat(state.multiGet(List.of(KEPT)).get(0)).isSameAs(first);
            assertThat(state.multiGet(List.of(KEPT, CHANGED))).containsExactly(KEPT, null);
        }
    }

    private static long snapshots(RocksStore store) {
        return store.read(database -> database.getLongProperty("rocksdb.num-snapshots"));
    }

    private static void put(RocksStore store, byte[] key) {
        WriteBatch batch = new WriteBatch();
        batch.put(key, key);
        store.commitLazily(batch);
    }
}
