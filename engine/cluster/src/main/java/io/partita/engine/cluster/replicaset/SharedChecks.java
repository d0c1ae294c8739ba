package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.replicaset.ReadCheck;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets optimistic reads of the same replica sets share their messages and read barriers. Reads that end while a round of checks is under way
 * join the next round, because a check confirms only what was read before it began. If their round fails or is late, each is checked by itself.
 * Safe for any number of threads.
 */
public final class SharedChecks {
    /** The round of a lone reader may wait for a transaction whose coordinator is lost, which must not hold up the readers of other items. */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private static final int MOST_KEY_BYTES = 8 << 10;

    private final Predicate<Map<Integer, ReadCheck>> leaders;
    private final Waiting waiting;

    /** The newest round that has not ended, by its replica sets. */
    private final Map<Set<Integer>, SharedRound> newest = new HashMap<>();

    /** The monitor of the enclosing object guards it until it has begun. */
    private static final class SharedRound {
        private final Map<Integer, ReadCheck> checks = new TreeMap<>();
        private final CompletableFuture<Boolean> hasPassed = new CompletableFuture<>();
        private int readers;
        private long keyBytes;
        private boolean hasBegun;

        void add(Map<Integer, ReadCheck> more, long bytes) {
            more.forEach((id, check) -> checks.merge(id, check, ReadCheck::and));
            keyBytes += bytes;
            readers++;
        }
    }

    /** @param leaders sends one round of checks, and says whether all have passed */
    public SharedChecks(Predicate<Map<Integer, ReadCheck>> leaders, Waiting waiting) {
        this.leaders = leaders;
        this.waiting = waiting;
    }

    /** Whether the checks of one read pass, which are given by replica set. */
    public boolean pass(Map<Integer, ReadCheck> checks) {
        long bytes = 0;
        for (ReadCheck check : checks.values()) {
            bytes += check.keyBytes();
        }
        if (bytes > MOST_KEY_BYTES) {
            return leaders.test(checks);
        }
        SharedRound earlier;
        SharedRound round;
        synchronized (this) {
            earlier = newest.get(checks.keySet());
            round = earlier == null || earlier.hasBegun || earlier.keyBytes + bytes > MOST_KEY_BYTES
                    ? new SharedRound()
                    : earlier;
            round.add(checks, bytes);
            newest.put(round.checks.keySet(), round);
        }
        if (round.equals(earlier)) {
            waiting.awaitAtMost(round.hasPassed, PATIENCE);
            return round.hasPassed.getNow(false) || leaders.test(checks);
        }
        return send(round, earlier) || (round.readers > 1 && leaders.test(checks));
    }

    /** The first reader of a round sends it. */
    private boolean send(SharedRound round, @Nullable SharedRound earlier) {
        boolean hasPassed = false;
        try {
            if (earlier != null) {
                waiting.awaitAtMost(earlier.hasPassed, PATIENCE);
            }
            synchronized (this) {
                round.hasBegun = true;
            }
            hasPassed = leaders.test(round.checks);
        } catch (StoreException failure) {
            if (round.readers == 1) {
                throw failure;
            }
        } finally {
            synchronized (this) {
                newest.remove(round.checks.keySet(), round);
            }
            round.hasPassed.complete(hasPassed);
        }
        return hasPassed;
    }
}
