package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Looks up many keys in a database. A load asks for keys that are all new, and mostly rise within each bucket. If nothing is stored
 * between the least and the greatest key of a bucket, one seek answers for all of them, instead of a search in the filter of each file for each.
 */
final class BatchLookup {
    /** A seek costs about as much as so many lookups of absent keys. */
    private static final int KEYS_FOR_A_SEEK = 32;

    /** A seek gives up after so many tombstones. */
    private static final int MOST_SKIPPED = 64;

    private BatchLookup() {}

    private static final class KeySpan {
        byte[] least;
        byte[] greatest;
        int keys;
        boolean isEmpty;

        KeySpan(byte[] key) {
            least = key;
            greatest = key;
        }

        void add(byte[] key) {
            keys++;
            if (KeyOrder.compare(key, greatest) > 0) {
                greatest = key;
            } else if (KeyOrder.compare(key, least) < 0) {
                least = key;
            }
        }
    }

    /** Returns the values in the order of the keys. The caller has to notice a commit that changes one of them meanwhile. */
    static List<byte @Nullable []> values(RocksDB database, List<byte[]> keys) throws RocksDBException {
        int[] sought = keys.size() < 4 * KEYS_FOR_A_SEEK ? null : mayExist(database, keys);
        if (sought == null || sought.length == keys.size()) {
            return database.multiGetAsList(keys);
        }
        byte[] @Nullable [] values = new byte[keys.size()][];
        if (sought.length > 0) {
            List<byte[]> found = database.multiGetAsList(
                    Arrays.stream(sought).mapToObj(keys::get).toList());
            for (int i = 0; i < sought.length; i++) {
                values[sought[i]] = found.get(i);
            }
        }
        return Arrays.asList(values);
    }

    /** Returns the positions of the keys that no seek has shown to be absent. */
    static int[] mayExist(RocksDB database, List<byte[]> keys) {
        Map<Long, KeySpan> buckets = new HashMap<>();
        KeySpan[] spans = new KeySpan[keys.size()];
        for (int i = 0; i < spans.length; i++) {
            byte[] key = keys.get(i);
            spans[i] = buckets.computeIfAbsent(
                    KeyOrder.word(key, 0) >>> (Long.SIZE - Byte.SIZE * RocksDatabase.HINT_PREFIX_BYTES),
                    bucket -> new KeySpan(key));
            spans[i].add(key);
        }
        for (KeySpan span : buckets.values()) {
            span.isEmpty = span.keys >= KEYS_FOR_A_SEEK && isEmpty(database, span);
        }
        return IntStream.range(0, spans.length).filter(i -> !spans[i].isEmpty).toArray();
    }

    private static boolean isEmpty(RocksDB database, KeySpan span) {
        try (Slice end = new Slice(Arrays.copyOf(span.greatest, span.greatest.length + 1));
                ReadOptions options =
                        new ReadOptions().setIterateUpperBound(end).setMaxSkippableInternalKeys(MOST_SKIPPED);
                RocksIterator entries = database.newIterator(options)) {
            entries.seek(span.least);
            entries.status();
            return !entries.isValid();
        } catch (RocksDBException incomplete) {
            // The lookups answer instead, and report damage if there is any.
            return false;
        }
    }
}
