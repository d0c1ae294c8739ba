package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.ViewStep.Basis;
import io.partita.engine.partitions.replicaset.WritePauses;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Takes the replica sets of a snapshot through its steps, once. For one thread. */
final class SnapshotAttempt {
    /** A round costs two small messages and a command for each replica set. */
    private static final int MOST_MARKS = 24;

    private final ReplicaSets sets;
    private final Snapshots.Scope scope;
    private final SnapshotId id;
    private final Basis basis;
    private boolean isFrozen;
    private boolean hasUsedAllMarks;
    private int awaited;

    SnapshotAttempt(ReplicaSets sets, Snapshots.Scope scope, long view, Basis basis) {
        this.sets = sets;
        this.scope = scope;
        this.id = new SnapshotId(view, List.copyOf(scope.ranges().keySet()));
        this.basis = basis;
    }

    /**
     * Opens the snapshot. After a failure, the caller releases the attempt.
     *
     * @param turn of its pauses, or null for none
     * @throws StoreException TRANSACTION_CONFLICT if writes have overtaken it
     */
    Cut open(WritePauses.@Nullable Turn turn, SnapshotOpening.Times times) {
        long frozen = everywhere(set -> new ViewStep.Open(
                        id.view(), turn, scope.ranges().get(set), basis, times.maxAge(), times.lease()))
                .getMax();
        isFrozen = true;
        long least = Math.max(times.earliest(), frozen);
        long time = basis == Basis.MARKED_MOMENT ? mark(least) : least;
        Map<Integer, List<Integer>> indexed = scope.indexed();
        // Global indexes tell the changes of the snapshot from later ones by their times.
        boolean needsTime = basis == Basis.COMMIT_TIME
                || basis == Basis.MARKED_MOMENT
                || times.earliest() > 0
                || !indexed.isEmpty();
        everywhere(set -> new ViewStep.Settle(
                id.view(), needsTime ? time : 0, indexed.getOrDefault(set, List.of()), indexed.isEmpty()));
        if (!indexed.isEmpty()) {
            everywhere(set -> new ViewStep.Seal(id.view()));
        } else if (turn != null && basis == Basis.COMMON_MOMENT) {
            id.tell(sets, ViewStep.Resume::new);
        }
        return new Cut(id.encode(), time);
    }

    /** Returns a time whose marks had reached all leaders before a write above it took effect. */
    private long mark(long offered) {
        long time = offered;
        for (int round = 0; round < MOST_MARKS; round++) {
            ViewStep mark = new ViewStep.Mark(id.view(), time, id.replicaSetIds());
            everywhere(set -> mark);
            LongSummaryStatistics offers = everywhere(set -> new ViewStep.CheckMark(id.view()));
            if (offers.getMin() > 0) {
                return time;
            }
            time = Math.max(time, Math.max(offers.getMax(), -offers.getMin()));
            CallLimit.current().check();
        }
        hasUsedAllMarks = true;
        throw new StoreException(ErrorCode.TRANSACTION_CONFLICT, "Writes have overtaken all its marks");
    }

    /** Does a step in all sets at once. */
    private LongSummaryStatistics everywhere(IntFunction<ViewStep> step) {
        List<Integer> asked = id.replicaSetIds();
        List<Pending<Long>> pending = new ArrayList<>(asked.size());
        for (int set : asked) {
            awaited = set;
            pending.add(sets.set(set).step(step.apply(set)));
        }
        LongSummaryStatistics answers = new LongSummaryStatistics();
        for (int i = 0; i < asked.size(); i++) {
            awaited = asked.get(i);
            answers.accept(pending.get(i).get());
        }
        return answers;
    }

    /** Whether all sets have frozen a view. */
    boolean isFrozen() {
        return isFrozen;
    }

    boolean hasUsedAllMarks() {
        return hasUsedAllMarks;
    }

    /** The replica set that was asked last, and so the cause of a failure. */
    int awaited() {
        return awaited;
    }

    void release() {
        id.tell(sets, ViewStep.Release::new);
    }
}
