package io.partita.engine.storage.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.OrderedStoreContract;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.key.KeyBuffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeapStoreTest extends OrderedStoreContract {
    @Override
    protected OrderedStore newStore() {
        return new HeapStore();
    }

    @Override
    protected int manyCommits() {
        return 1000;
    }

    /** Enough rows for four levels, put in order and in disorder, and taken away again one by one. */
    @Override
    protected OrderedStore storeWith(WriteBatch batch) {
        OrderedStore store = newStore();
        store.commit(batch);
        return store;
    }

    @Test
    void growsAndShrinksByManyLevels() {
        int rows = 40_000;
        for (int step : new int[] {1, 27_997}) {
            try (OrderedStore store = new HeapStore()) {
                for (int i = 0; i < rows; i++) {
                    commit(store, (int) ((long) i * step % rows), true);
                }
                assertThat(count(store)).isEqualTo(rows);
                assertThat(store.approximateBytes(key(0), key(rows))).isEqualTo(rows * 8L);
                Random random = new Random(step);
                for (int i = 0; i < rows; i++) {
                    if (random.nextInt(100) > 0) {
                        commit(store, i, false);
                    }
                }
                int left = count(store);
                assertThat(left).isBetween(rows / 200, rows / 50);
                assertThat(store.approximateBytes(key(0), key(rows))).isEqualTo(left * 8L);
                WriteBatch rest = new WriteBatch();
                rest.deleteRange(key(0), key(rows));
                store.commit(rest);
                assertThat(count(store)).isZero();
                assertThat(store.approximateBytes(key(0), new byte[0])).isZero();
                commit(store, 1, true);
                assertThat(count(store)).isOne();
            }
        }
    }

    /** Nodes leave out the bytes that their keys share, and these change with every key at their ends. */
    @Test
    void findsKeysWithLongCommonPrefixes() {
        Random random = new Random(1);
        TreeMap<byte[], byte[]> expected = new TreeMap<>(Arrays::compareUnsigned);
        try (OrderedStore store = new HeapStore()) {
            for (int step = 0; step < 30_000; step++) {
                byte[] key = prefixed(random);
                WriteBatch batch = new WriteBatch();
                if (step % 1_000 == 0) {
                    batch.deleteRange(key, KeyBuffer.behindPrefix(key));
                    expected.subMap(key, KeyBuffer.behindPrefix(key)).clear();
                } else if (step % 15_000 < 10_000) {
                    batch.put(key, key);
                    expected.put(key, key);
                } else {
                    byte[] present = Objects.requireNonNullElse(expected.ceilingKey(key), key);
                    batch.delete(present);
                    expected.remove(present);
                }
                store.commit(batch);

                byte[] sought = prefixed(random);
                assertThat(store.get(sought)).isEqualTo(expected.get(sought));
                try (OrderedStore.Entries following = store.range(sought, new byte[0], false)) {
                    assertThat(following.next() ? following.key() : null).isEqualTo(expected.ceilingKey(sought));
                }
            }
        }
    }

    private static byte[] prefixed(Random random) {
        byte[] key = ByteBuffer.allocate(28)
                .putLong(random.nextInt(2))
                .putLong(random.nextInt(2))
                .putLong(random.nextInt(3))
                .putInt(random.nextInt(1_000))
                .array();
        return random.nextInt(4) == 0 ? Arrays.copyOf(key, 1 + random.nextInt(30)) : key;
    }

    private static void commit(OrderedStore store, int row, boolean put) {
        WriteBatch batch = new WriteBatch();
        if (put) {
            batch.put(key(row), key(row));
        } else {
            batch.delete(key(row));
        }
        store.commit(batch);
    }

    private static int count(OrderedStore store) {
        int count = 0;
        int last = -1;
        try (OrderedStore.Entries entries = store.range(new byte[0], new byte[0], false)) {
            while (entries.next()) {
                int row = ByteBuffer.wrap(entries.key()).getInt();
                if (row <= last || store.get(entries.key()) != entries.value()) {
                    throw new AssertionError("row " + row + " after " + last + " is not as it was found");
                }
                last = row;
                count++;
            }
        }
        return count;
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(4).putInt(row).array();
    }
}
