package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyOrder;

/** Counts cached runs by the first bytes of their keys, which name a table or index. A write to one without runs then needs no search. For one thread at a time. */
final class RunCounts {
    private static final int SLOTS = 1_021;

    private final int[] counts = new int[SLOTS];

    /** Counts a run with 1, and its removal with -1. */
    void add(CachedRun run, int change) {
        long first = prefix(run.from);
        long last = Math.min(prefix(run.to), first + SLOTS - 1);
        for (long prefix = first; prefix <= last; prefix++) {
            counts[(int) (prefix % SLOTS)] += change;
        }
    }

    boolean mayHold(byte[] key) {
        return counts[(int) (prefix(key) % SLOTS)] > 0;
    }

    private static long prefix(byte[] key) {
        return KeyOrder.word(key, 0) >>> (Long.SIZE - Byte.SIZE * RocksDatabase.KEYSPACE_BYTES);
    }
}
