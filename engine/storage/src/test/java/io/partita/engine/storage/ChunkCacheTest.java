package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.storage.heap.HeapStore;
import io.partita.engine.storage.rocks.RocksStore;
import io.partita.tck.fixtures.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The chunks of a state have the items that a walk over it has, whatever was committed and read before. */
final class ChunkCacheTest {

    private static final int KEYS = 6_000;
    private static final List<Path> PATHS =
            List.of(Path.of("n"), Path.of("word"), new Path("map", List.of(new Path.Name("inner"))));

    @TempDir
    private java.nio.file.Path directory;

    static LongStream seeds() {
        return Seeds.several(3);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(9).put((byte) 1).putInt(7).putInt(number).array();
    }

    private static byte[] item(Random random) {
        Map<String, AttributeValue> item = new HashMap<>();
        item.put(
                "n", random.nextInt(50) == 0 ? AttributeValue.of("stray") : AttributeValue.of(random.nextInt(100_000)));
        if (random.nextInt(5) > 0) {
            item.put("word", AttributeValue.of("word " + random.nextInt(9)));
        }
        item.put("map", AttributeValue.of(Map.of("inner", AttributeValue.of(random.nextBoolean()))));
        return ItemEncoding.encode(Item.of(item));
    }

    private static void write(OrderedStore store, Random random, int changes) {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < changes; i++) {
            if (random.nextInt(5) == 0) {
                batch.delete(key(random.nextInt(KEYS)));
            } else {
                batch.put(key(random.nextInt(KEYS)), item(random));
            }
        }
        store.commit(batch);
    }

    /** @param read counts the items that come from the store, or from changes */
    private static void check(OrderedReads state, int from, int to, List<Path> paths, AtomicInteger read) {
        List<Object> expected = new ArrayList<>();
        try (OrderedStore.Entries entries = state.range(key(from), key(to), false)) {
            while (entries.next()) {
                Item item = ItemEncoding.decode(entries.value());
                Collections.addAll(expected, ByteBuffer.wrap(entries.key()), (long) item.sizeBytes());
                paths.forEach(path -> expected.add(path.in(item)));
            }
        }
        ChunkShape shape = new ChunkShape(paths, 0, item -> {
            read.incrementAndGet();
            return item;
        });
        List<Object> found = new ArrayList<>();
        for (byte[] next = key(from); !Arrays.equals(next, key(to)); ) {
            ChunkRows rows = state.chunk(next, key(to), shape);
            RowBatch batch = rows.batch();
            for (int row = 0; row < rows.size(); row++) {
                Collections.addAll(found, ByteBuffer.wrap(rows.key(row)), rows.sizes()[row]);
                for (int column = 0; column < paths.size(); column++) {
                    found.add(batch.vector(column).value(row));
                }
            }
            assertThat(rows.bytes()).isEqualTo(LongStream.of(rows.sizes()).sum());
            next = rows.end();
        }
        assertThat(found).isEqualTo(expected);
    }

    private static void checkHistory(OrderedStore store, Random random) {
        Deque<OrderedStore.State> states = new ArrayDeque<>();
        write(store, random, KEYS);
        for (int step = 0; step < 150; step++) {
            states.push(store.freeze());
            if (states.size() > 5) {
                states.removeLast().close();
            }
            int from = random.nextBoolean() ? 0 : random.nextInt(KEYS);
            int to = random.nextBoolean() ? KEYS : from + 1 + random.nextInt(KEYS - from);
            if (random.nextInt(20) == 0) {
                WriteBatch batch = new WriteBatch();
                batch.deleteRange(key(from), key(Math.min(to, from + 300)));
                store.commit(batch);
            } else if (random.nextBoolean()) {
                write(store, random, random.nextInt(10) == 0 ? 1_500 : 20);
            }
            int first = random.nextInt(PATHS.size());
            OrderedStore.State state =
                    List.copyOf(states).get(random.nextBoolean() ? 0 : random.nextInt(states.size()));
            check(
                    state,
                    from,
                    to,
                    PATHS.subList(first, first + 1 + random.nextInt(PATHS.size() - first)),
                    new AtomicInteger());
        }
        states.forEach(OrderedStore.State::close);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void onTheHeap(long seed) {
        try (OrderedStore store = new HeapStore()) {
            checkHistory(store, new Random(seed));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void onDisk(long seed) {
        long cacheBytes = seed % 2 == 0 ? 8 << 20 : 60_000;
        try (OrderedStore store = RocksStore.open(directory, new StoreBudget(1 << 20, 8 << 20, cacheBytes))) {
            checkHistory(store, new Random(seed));
        }
    }

    @Test
    void besideACommitter() {
        try (OrderedStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            Random random = new Random(Seeds.one());
            write(store, random, KEYS);
            CompletableFuture<Void> committer =
                    CompletableFuture.runAsync(() -> IntStream.range(0, 1_000).forEach(i -> write(store, random, 5)));
            do {
                try (OrderedStore.State state = store.freeze()) {
                    check(state, 0, KEYS, PATHS, new AtomicInteger());
                }
            } while (!committer.isDone());
            committer.join();
        }
    }

    @Test
    void aReaderWhoseStateIsAlwaysOvertakenSoonReadsOnlyChanges() {
        try (OrderedStore store = new HeapStore()) {
            Random random = new Random(1);
            write(store, random, KEYS);
            AtomicInteger read = new AtomicInteger();
            for (int report = 0; report < 3; report++) {
                read.set(0);
                try (OrderedStore.State state = store.freeze()) {
                    write(store, random, 10);
                    check(state, 0, KEYS, PATHS, read);
                }
            }
            assertThat(read.get()).isBetween(1, 10);
        }
    }

    @Test
    void reportsThatBeginTogetherReadEachItemAtMostOnceForEachColumn() {
        try (OrderedStore store = new HeapStore()) {
            write(store, new Random(1), KEYS);
            AtomicInteger read = new AtomicInteger();
            try (OrderedStore.State state = store.freeze()) {
                IntStream.range(0, 12)
                        .mapToObj(report -> CompletableFuture.runAsync(
                                () -> check(state, 0, KEYS, List.of(PATHS.get(report % PATHS.size())), read),
                                task -> new Thread(task).start()))
                        .toList()
                        .forEach(CompletableFuture::join);
                assertThat(read.getAndSet(0)).isBetween(1, PATHS.size() * KEYS);

                check(state, 0, KEYS, PATHS, read);
            }
            assertThat(read).hasValue(0);
        }
    }

    @Test
    void aFullCacheStaysWithinItsRoom() {
        try (OrderedStore store = new HeapStore()) {
            Random random = new Random(1);
            write(store, random, 3 * KEYS);
            CacheRoom room = new CacheRoom(60_000);
            ChunkCache cache = new ChunkCache(room);
            ChunkShape shape = new ChunkShape(PATHS, 0, UnaryOperator.identity());
            for (byte[] next = key(0); !Arrays.equals(next, key(KEYS)); ) {
                next = cache.rows(store, 0, next, key(KEYS), shape).end();
            }
            for (int stamp = 1; stamp < 1_000; stamp++) {
                WriteBatch batch = new WriteBatch();
                batch.put(key(random.nextInt(KEYS)), item(random));
                cache.note(batch, stamp);
                assertThat(room.hold(0)).isBetween(stamp == 1 ? 20_000L : 0, 60_000L);
            }
            cache.clear();
            assertThat(room.hold(0)).isZero();
        }
    }
}
