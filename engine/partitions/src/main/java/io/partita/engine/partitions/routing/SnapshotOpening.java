package io.partita.engine.partitions.routing;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.ViewStep.Basis;
import io.partita.engine.partitions.replicaset.WritePauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Takes the replica sets of one snapshot through its steps. Each pauses its writes and freezes a view. When all have, each confirms that no write has
 * overtaken its view. So the snapshot is the state of one moment, whatever the clocks of the nodes say. For one thread.
 *
 * <p>A snapshot by commit time pauses nothing. Its time is the latest of those of the sets, and each completes its view up to it.
 */
final class SnapshotOpening {

    private final ReplicaSets sets;
    private final LongSupplier ids;
    private final Map<Integer, KeyRanges> ranges;
    private final Map<Integer, List<Integer>> indexed;
    private final Basis basis;
    private final long earliest;
    private final Duration maxAge;
    private final Duration lease;
    private boolean isFrozen;
    private int awaited;

    /** @param earliest the least time of a cut, which all sets close; 0 if the caller needs no time */
    SnapshotOpening(
            ReplicaSets sets, LongSupplier ids, Snapshots.Scope scope, long earliest, Duration maxAge, Duration lease) {
        this.sets = sets;
        this.ids = ids;
        this.ranges = scope.ranges();
        this.indexed = scope.indexed();
        Basis moment = ranges.size() > 1 || earliest > 0 ? Basis.COMMON_MOMENT : Basis.OWN_MOMENT;
        this.basis = scope.isByCommitTime() ? Basis.COMMIT_TIME : moment;
        this.earliest = earliest;
        this.maxAge = maxAge;
        this.lease = lease;
    }

    /** An attempt that was overtaken keeps its pauses until the end. So only the writes that were under way before can overtake the next one. */
    Cut open(long nowMillis) {
        List<SnapshotId> failed = new ArrayList<>();
        try {
            while (true) {
                SnapshotId id = new SnapshotId(ids.getAsLong() | 1, List.copyOf(ranges.keySet()));
                try {
                    long time = Math.max(earliest, freeze(new WritePauses.Turn(failed.size(), nowMillis, id.view())));
                    complete(id, time);
                    return new Cut(id.encode(), time);
                } catch (StoreException failure) {
                    failed.add(id);
                    if (!isOvertaken(failure) || failed.size() == WritePauses.MOST_OVERTAKEN) {
                        throw failure;
                    }
                }
                CallLimit.current().check();
            }
        } finally {
            failed.forEach(id -> id.tell(sets, ViewStep.Release::new));
        }
    }

    /** Whether another opening may succeed. A set that could not freeze a view has been searched for long enough. */
    boolean mayPass(StoreException failure) {
        return failure.code() == ErrorCode.MOVED
                || (isFrozen && failure.code() != ErrorCode.CORRUPTION && !isOvertaken(failure));
    }

    /** The replica set that could not be reached, if the snapshot has others. */
    OptionalInt away(StoreException failure) {
        boolean isSilent = failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.UNKNOWN_OUTCOME;
        return isSilent && ranges.size() > 1 ? OptionalInt.of(awaited) : OptionalInt.empty();
    }

    private static boolean isOvertaken(StoreException failure) {
        return failure.code() == ErrorCode.TRANSACTION_CONFLICT;
    }

    private long freeze(WritePauses.Turn turn) {
        isFrozen = false;
        long time = everywhere(set -> new ViewStep.Open(turn, ranges.get(set), basis, maxAge, lease));
        isFrozen = true;
        return time;
    }

    private void complete(SnapshotId id, long time) {
        // Global indexes tell the changes of the snapshot from later ones by their times.
        boolean needsTime = basis == Basis.COMMIT_TIME || earliest > 0 || !indexed.isEmpty();
        everywhere(set -> new ViewStep.Settle(
                id.view(), needsTime ? time : 0, indexed.getOrDefault(set, List.of()), indexed.isEmpty()));
        if (!indexed.isEmpty()) {
            everywhere(set -> new ViewStep.Seal(id.view()));
        } else if (basis == Basis.COMMON_MOMENT) {
            id.tell(sets, ViewStep.Resume::new);
        }
    }

    /** Does a step in all sets at once, and returns the highest answer. */
    private long everywhere(IntFunction<ViewStep> step) {
        List<Pending<Long>> answers = new ArrayList<>(ranges.size());
        ranges.keySet().forEach(set -> answers.add(sets.set(set).step(step.apply(set))));
        long highest = 0;
        Iterator<Integer> asked = ranges.keySet().iterator();
        for (Pending<Long> answer : answers) {
            awaited = asked.next();
            highest = Math.max(highest, answer.get());
        }
        return highest;
    }
}
