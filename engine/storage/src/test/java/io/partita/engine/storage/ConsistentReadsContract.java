package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What readers of every ordered store see while another thread commits. */
public abstract class ConsistentReadsContract {
    /** A new, empty store. */
    protected abstract OrderedStore newStore();

    /** How many commits to do. */
    protected abstract int manyCommits();

    /**
     * One thread commits one number under all keys again and again, as a put of each or by removing all before. The others must
     * never see two numbers at once, nor a smaller one after a larger one.
     */
    @Test
    void readersSeeOnlyStatesBetweenCommits() throws Exception {
        List<byte[]> keys =
                IntStream.range(0, 50).mapToObj(i -> bytes("key" + i)).toList();
        try (OrderedStore store = newStore()) {
            commitNumber(store, keys, 0);
            AtomicBoolean done = new AtomicBoolean();
            ExecutorService threads = Executors.newFixedThreadPool(4);
            try {
                List<Future<Integer>> readers = List.of(
                        threads.submit(() -> readByKey(store, keys, done)),
                        threads.submit(() -> readTogether(store, keys, done)),
                        threads.submit(() -> readStates(store, keys, done)),
                        threads.submit(() -> readRanges(store, done)));
                for (int number = 1; number <= manyCommits(); number++) {
                    commitNumber(store, keys, number);
                }
                done.set(true);
                for (Future<Integer> reader : readers) {
                    assertThat(reader.get()).isEqualTo(manyCommits());
                }
            } finally {
                done.set(true);
                threads.shutdown();
                assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            }
        }
    }

    @Test
    void aFrozenStateStaysAsItWasUntilItOrItsStoreIsClosed() {
        List<byte[]> keys =
                IntStream.range(0, 50).mapToObj(i -> bytes("key" + i)).toList();
        OrderedStore.State left;
        try (OrderedStore store = newStore()) {
            commitNumber(store, keys, 1);
            OrderedStore.State first = store.freeze();
            assertThat(number(first.get(keys.get(0)))).isOne();
            commitNumber(store, keys.subList(0, 10), 3);
            assertThat(number(store.get(keys.get(0)))).isEqualTo(3);
            assertThat(number(first.get(keys.get(0)))).isOne();
            assertThat(first.multiGet(keys)).allMatch(value -> number(value) == 1);
            try (OrderedStore.Entries entries = first.range(bytes("key"), bytes("kez"), true)) {
                assertThat(entries.next()).isTrue();
                assertThat(number(entries.value())).isOne();
            }
            first.close();
            assertThatThrownBy(() -> first.get(keys.get(0))).isInstanceOf(StoreException.class);
            left = store.freeze();
        }
        left.close();
    }

    @Test
    void statesOfOneMomentEndSeparately() {
        List<byte[]> keys = List.of(bytes("key"));
        try (OrderedStore store = newStore()) {
            commitNumber(store, keys, 1);
            OrderedStore.State first = store.freeze();
            OrderedStore.State second = store.freeze();
            first.close();
            first.close();
            commitNumber(store, keys, 2);

            assertThatThrownBy(() -> first.multiGet(keys)).isInstanceOf(StoreException.class);
            assertThat(number(second.get(keys.get(0)))).isOne();
            assertThat(number(store.freeze().get(keys.get(0)))).isEqualTo(2);
        }
    }

    @Test
    void rangesThatAreSoughtTogetherHaveTheirOwnEntries() {
        Random random = new Random(1);
        try (OrderedStore store = newStore()) {
            for (int round = 0; round < 60; round++) {
                byte[][] from = new byte[1 + round % 8][];
                byte[][] to = new byte[from.length][];
                for (int i = 0; i < from.length; i++) {
                    int first = random.nextInt(9_000);
                    from[i] = longKey(first);
                    to[i] = longKey(first + random.nextInt(600) - 50);
                }
                boolean descending = random.nextBoolean();
                try (OrderedStore.State state = store.freeze()) {
                    OrderedStore.Entries[] walks = state.lazyRanges(from, to, descending);
                    for (int i = 0; i < walks.length; i++) {
                        List<String> expected = keysOf(state.range(from[i], to[i], false));
                        if (descending) {
                            Collections.reverse(expected);
                        }
                        assertThat(keysOf(walks[i])).isEqualTo(expected);
                    }
                }
                WriteBatch batch = new WriteBatch();
                random.ints(5L * round, 0, 9_000).forEach(number -> batch.put(longKey(number), bytes("")));
                batch.deleteRange(longKey(1_000 + 100 * round), longKey(1_300 + 100 * round));
                store.commitLazily(batch);
            }
        }
    }

    private static byte[] longKey(int number) {
        return bytes("a common beginning " + number);
    }

    private static List<String> keysOf(OrderedStore.Entries entries) {
        List<String> keys = new ArrayList<>();
        try (entries) {
            while (entries.next()) {
                keys.add(new String(entries.key(), StandardCharsets.UTF_8));
            }
        }
        return keys;
    }

    /** A state is no older than a read before it, and has one number for all keys. */
    private static int readStates(OrderedStore store, List<byte[]> keys, AtomicBoolean done) {
        int last = 0;
        for (boolean more = true; more; ) {
            more = !done.get();
            int before = number(store.get(keys.get(0)));
            try (OrderedStore.State state = store.freeze()) {
                int frozen = number(state.get(keys.get(1)));
                assertThat(frozen).isGreaterThanOrEqualTo(before);
                assertThat(state.multiGet(keys)).allMatch(value -> number(value) == frozen);
                assertThat(keys).allMatch(key -> number(state.get(key)) == frozen);
                last = frozen;
            }
        }
        return last;
    }

    private static void commitNumber(OrderedStore store, List<byte[]> keys, int number) {
        WriteBatch batch = new WriteBatch();
        if (number % 7 == 3) {
            batch.deleteRange(bytes("key"), bytes("kez"));
        }
        keys.forEach(key -> batch.put(key, bytes(Integer.toString(number))));
        store.commit(batch);
    }

    /** @return the last number seen, read once more when all was done */
    private static int readByKey(OrderedStore store, List<byte[]> keys, AtomicBoolean done) {
        int last = 0;
        for (boolean more = true; more; ) {
            more = !done.get();
            for (byte[] key : keys) {
                int number = number(store.get(key));
                assertThat(number).isGreaterThanOrEqualTo(last);
                last = number;
            }
        }
        return last;
    }

    private static int readTogether(OrderedStore store, List<byte[]> keys, AtomicBoolean done) {
        int last = 0;
        for (boolean more = true; more; ) {
            more = !done.get();
            List<Integer> numbers = store.multiGet(keys).stream()
                    .map(ConsistentReadsContract::number)
                    .distinct()
                    .toList();
            assertThat(numbers).hasSize(1);
            assertThat(numbers.get(0)).isGreaterThanOrEqualTo(last);
            last = numbers.get(0);
        }
        return last;
    }

    private static int readRanges(OrderedStore store, AtomicBoolean done) {
        int last = 0;
        for (boolean more = true; more; ) {
            more = !done.get();
            int count = 0;
            try (OrderedStore.Entries entries = store.range(bytes("key"), bytes("kez"), last % 2 == 0)) {
                while (entries.next()) {
                    int number = number(entries.value());
                    assertThat(number).isGreaterThanOrEqualTo(last);
                    assertThat(count == 0 || number == last).isTrue();
                    last = number;
                    count++;
                }
            }
            assertThat(count).isEqualTo(50);
        }
        return last;
    }

    private static int number(byte @Nullable [] value) {
        assertThat(value).isNotNull();
        return Integer.parseInt(new String(value, StandardCharsets.UTF_8));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
