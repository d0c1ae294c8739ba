package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import io.partita.tck.fixtures.Seeds;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cached range shows what the database shows in the same state, whatever was committed meanwhile. */
@Tag("ci")
class RangeCacheTest {
    private static final int KEYS = 1_500;

    private final Random random = new Random(Seeds.one());

    @TempDir
    private Path directory;

    private RocksStore open(long cacheBytes) {
        return RocksStore.open(directory, new StoreBudget(1 << 20, 8 << 20, 0, cacheBytes));
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static void fill(RocksStore store, int version) {
        WriteBatch batch = new WriteBatch();
        IntStream.range(0, KEYS).forEach(i -> batch.put(key(i), Arrays.copyOf(key(version), 300)));
        store.commitLazily(batch);
    }

    private static List<ByteBuffer> rest(OrderedStore.Entries entries) {
        List<ByteBuffer> all = new ArrayList<>();
        try (entries) {
            while (entries.next()) {
                all.add(ByteBuffer.wrap(entries.key()));
                all.add(ByteBuffer.wrap(entries.value()));
            }
        }
        return all;
    }

    private void change(RocksStore store, int version) {
        WriteBatch batch = new WriteBatch();
        int at = random.nextInt(KEYS);
        switch (random.nextInt(40)) {
            case 0 -> fill(store, version);
            case 1 -> batch.deleteRange(key(at), random.nextBoolean() ? new byte[0] : key(at + random.nextInt(300)));
            case 2, 3, 4 -> batch.delete(key(at));
            default -> batch.put(Arrays.copyOf(key(at), Integer.BYTES + random.nextInt(2)), key(version));
        }
        store.commitLazily(batch);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 200_000, 10_000_000})
    void statesAndWalksKeepTheirEntries(long cacheBytes) {
        try (RocksStore store = open(cacheBytes)) {
            fill(store, 0);
            List<OrderedReads> states = new ArrayList<>(List.of(store, store));
            for (int step = 1; step < 400; step++) {
                if (random.nextInt(30) == 0) {
                    states.add(store.freeze());
                }
                OrderedReads state = random.nextBoolean() ? store : states.get(random.nextInt(states.size()));
                byte[] from = key(random.nextInt(KEYS) / (1 + random.nextInt(4)));
                byte[] to = random.nextInt(3) == 0 ? new byte[0] : key(random.nextInt(KEYS + 1));
                List<ByteBuffer> expected = rest(state.range(from, to, false));
                OrderedStore.Entries cached = state.cachedRange(from, to);
                if (random.nextBoolean()) {
                    change(store, step);
                }
                if (random.nextBoolean()) {
                    rest(store.cachedRange(from, to));
                }

                assertThat(rest(cached)).as("step %d", step).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {200_000, 10_000_000})
    @Tag("extended")
    void shortRangesKeepTheirEntries(long cacheBytes) {
        try (RocksStore store = open(cacheBytes)) {
            fill(store, 0);
            OrderedReads frozen = store.freeze();
            for (int step = 1; step < 5_000; step++) {
                frozen = step % 500 == 0 ? store.freeze() : frozen;
                OrderedReads state = random.nextInt(4) == 0 ? frozen : store;
                int first = 50 * random.nextInt(KEYS / 50) + random.nextInt(2);
                byte[] to = key(first + 47 + random.nextInt(2));
                List<ByteBuffer> expected = rest(state.range(key(first), to, false));
                OrderedStore.Entries cached = state.cachedRange(key(first), to);
                if (random.nextInt(5) == 0) {
                    change(store, step);
                }

                assertThat(rest(cached)).as("step %d", step).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 200_000, 10_000_000})
    @Tag("extended")
    void lazyWalksShowTheirStatesInBothDirections(long cacheBytes) {
        try (RocksStore store = open(cacheBytes)) {
            fill(store, 0);
            List<OrderedReads> states = new ArrayList<>(List.of(store.freeze()));
            for (int step = 1; step < 1_500; step++) {
                if (random.nextInt(8) == 0) {
                    change(store, step);
                    states.add(store.freeze());
                }
                OrderedReads state =
                        states.get(random.nextInt(4) == 0 ? random.nextInt(states.size()) : states.size() - 1);
                int first = random.nextInt(KEYS);
                byte[] from = key(first);
                byte[] to = key(first + random.nextInt(100));
                boolean descending = random.nextBoolean();
                try (OrderedStore.Entries begun = state.lazyRange(key(random.nextInt(KEYS)), to, descending)) {
                    begun.next();
                }
                assertThat(rest(state.lazyRange(from, to, descending)))
                        .isEqualTo(rest(state.range(from, to, descending)));
                assertThat(rest(store.cachedRange(from, to))).isEqualTo(rest(store.range(from, to, false)));
            }
        }
    }

    @Test
    void aShortRangeIsReadFromMemoryTheSecondTime() {
        try (RocksStore store = open(10_000_000)) {
            fill(store, 0);
            List<ByteBuffer> first = rest(store.cachedRange(key(10), key(20)));

            assertThat(rest(store.cachedRange(key(11), key(12))).get(1).array())
                    .isSameAs(first.get(3).array());
        }
    }

    @Test
    void aSecondScanTakesItsValuesFromMemoryUnlessTheyHaveChanged() {
        try (RocksStore store = open(10_000_000)) {
            fill(store, 0);
            List<ByteBuffer> first = rest(store.cachedRange(key(0), key(KEYS)));
            WriteBatch batch = new WriteBatch();
            batch.put(key(KEYS - 1), key(1));
            store.commit(batch);
            List<ByteBuffer> second = rest(store.cachedRange(key(0), key(KEYS)));

            assertThat(second.get(KEYS + 1).array())
                    .isSameAs(first.get(KEYS + 1).array());
            assertThat(second.get(2 * KEYS - 1).array()).isEqualTo(key(1));
        }
    }

    @Test
    void aScanBesideAWriterSeesWholeBatches() throws Exception {
        try (RocksStore store = open(10_000_000)) {
            fill(store, 0);
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int version = 1; version < 3_000; version++) {
                    WriteBatch batch = new WriteBatch();
                    batch.put(key(200), key(version));
                    batch.put(key(KEYS - 1), key(version));
                    store.commitLazily(batch);
                }
            });
            do {
                List<ByteBuffer> entries = rest(store.cachedRange(key(0), key(KEYS)));

                assertThat(entries.get(2 * 200 + 1)).isEqualTo(entries.get(2 * KEYS - 1));
            } while (!writer.isDone());
            writer.get();
        }
    }

    @Test
    void shortReadsTakeTheRoomOfAPastScan() {
        try (RocksStore store = open(200_000)) {
            fill(store, 0);
            try (OrderedStore.State state = store.freeze()) {
                rest(state.lazyRange(key(0), key(KEYS - 100), false));
                for (int read = 0; read < 30; read++) {
                    rest(state.lazyRange(key(KEYS - 90), key(KEYS), false));
                }
            }
            assertThat(store.ranges().find(key(KEYS - 1), store.ranges().written()))
                    .isNotNull();
            assertThat(store.ranges().find(key(0), store.ranges().written())).isNull();
        }
    }

    @Test
    void aSnapshotAndALookupTakeTheirVersionsFromMemory() {
        try (RocksStore store = open(10_000_000)) {
            fill(store, 0);
            try (OrderedStore.State state = store.freeze()) {
                byte[] old =
                        rest(state.lazyRange(key(10), key(20), false)).get(1).array();
                byte[] changed = key(1);
                WriteBatch batch = new WriteBatch();
                batch.put(key(10), changed);
                batch.delete(key(11));
                store.commitLazily(batch);
                assertThat(rest(state.lazyRange(key(10), key(20), false)).get(1).array())
                        .isSameAs(old);
                assertThat(store.get(key(10))).isSameAs(changed);
                assertThat(store.get(key(11))).isNull();
            }
        }
    }

    @Test
    void snapshotsAndLookupsBesideAWriterSeeWholeBatches() throws Exception {
        try (RocksStore store = open(10_000_000)) {
            fill(store, 0);
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int version = 1; version < 20_000; version++) {
                    WriteBatch batch = new WriteBatch();
                    batch.put(key(3), key(version));
                    batch.put(key(KEYS - 1), key(version));
                    store.commitLazily(batch);
                }
            });
            do {
                try (OrderedStore.State state = store.freeze()) {
                    assertThat(rest(state.lazyRange(key(0), key(9), false)))
                            .isEqualTo(rest(state.range(key(0), key(9), false)));
                }
                assertThat(IntStream.of(3, KEYS - 1, 3)
                                .map(number ->
                                        ByteBuffer.wrap(store.get(key(number))).getInt())
                                .toArray())
                        .isSorted();
            } while (!writer.isDone());
            writer.get();
        }
    }

    @Test
    void storesShareTheirCachesByNeedAndKeepTheirOwnRows() {
        StoreBudget shared = new StoreBudget(1 << 20, 8 << 20, 1 << 20, 800_000, 0, directory);
        try (RocksStore busy = RocksStore.open(directory.resolve("busy"), shared)) {
            fill(busy, 1);
            try (RocksStore idle = RocksStore.open(directory.resolve("idle"), shared)) {
                fill(idle, 2);
                assertThat(idle.get(key(7))).startsWith(key(2));
                assertThat(busy.get(key(7))).startsWith(key(1));
                rest(idle.cachedRange(key(0), key(KEYS)));
                rest(busy.cachedRange(key(0), key(KEYS)));
                assertThat(List.of(isCached(idle), isCached(busy))).containsExactly(true, false);

                IntStream.range(0, 30).forEach(scan -> rest(busy.cachedRange(key(0), key(KEYS))));

                assertThat(isCached(busy)).isTrue();
                assertThat(idle.ranges().find(key(KEYS / 2), idle.ranges().written()))
                        .isNull();
            }
            assertThat(busy.get(key(7))).startsWith(key(1));
        }
    }

    private static boolean isCached(RocksStore store) {
        return store.ranges().find(key(KEYS - 200), store.ranges().written()) != null;
    }
}
