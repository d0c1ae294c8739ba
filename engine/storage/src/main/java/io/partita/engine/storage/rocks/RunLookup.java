package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Looks up many ascending keys with one iterator, and past the cache of rows, which they would only flush. It looks up the keys one by
 * one where they are much sparser than the stored ones.
 */
final class RunLookup {
    /** More than a batch of a reader has. */
    private static final int FEWEST_KEYS = 128;

    /** So many steps cost about as much as a lookup. That of an absent key costs only one, because the filters answer it. */
    private static final int MOST_STEPS = 8;

    /** Ascending keys of a table pass through so many buckets. */
    private static final int FREE_SEEKS = 8;

    private static final int FREE_STEPS = (FREE_SEEKS + 1) * (MOST_STEPS + 1);
    private static final int KEYS_FOR_A_SEEK = 8;
    private static final int MOST_TOMBSTONES = 256;

    private RunLookup() {}

    static boolean suits(List<byte[]> keys) {
        return keys.size() >= FEWEST_KEYS
                && IntStream.range(1, keys.size()).allMatch(i -> KeyOrder.compare(keys.get(i - 1), keys.get(i)) <= 0);
    }

    /** @param state has the snapshot to read */
    static List<byte @Nullable []> values(RocksDB database, ReadOptions state, List<byte[]> keys)
            throws RocksDBException {
        List<byte @Nullable []> values = walk(database, state, keys);
        if (values.size() < keys.size()) {
            values.addAll(database.multiGetAsList(state, keys.subList(values.size(), keys.size())));
        }
        return values;
    }

    /** Returns the values of the first keys, as far as walking pays. */
    static List<byte @Nullable []> walk(RocksDB database, ReadOptions state, List<byte[]> keys) {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        byte[] last = keys.get(keys.size() - 1);
        try (Slice end = new Slice(Arrays.copyOf(last, last.length + 1));
                ReadOptions options =
                        new ReadOptions(state).setIterateUpperBound(end).setMaxSkippableInternalKeys(MOST_TOMBSTONES);
                RocksIterator entries = database.newIterator(options)) {
            entries.seek(keys.get(0));
            byte[] stored = keyAt(entries);
            int seeks = 0;
            int stepsLeft = FREE_STEPS;
            for (byte[] key : keys) {
                for (int steps = 0; stored != null && KeyOrder.compare(stored, key) < 0; steps++) {
                    if (--stepsLeft < 0) {
                        return values;
                    } else if (steps < MOST_STEPS) {
                        entries.next();
                    } else if (++seeks > FREE_SEEKS + values.size() / KEYS_FOR_A_SEEK) {
                        return values;
                    } else {
                        entries.seek(key);
                    }
                    stored = keyAt(entries);
                }
                boolean isFound = Arrays.equals(stored, key);
                stepsLeft += isFound ? MOST_STEPS : 1;
                values.add(isFound ? entries.value() : null);
            }
            return values;
        } catch (RocksDBException incomplete) {
            // The lookups answer instead, and report damage if there is any.
            return values;
        }
    }

    private static byte @Nullable [] keyAt(RocksIterator entries) throws RocksDBException {
        if (entries.isValid()) {
            return entries.key();
        }
        entries.status();
        return null;
    }
}
