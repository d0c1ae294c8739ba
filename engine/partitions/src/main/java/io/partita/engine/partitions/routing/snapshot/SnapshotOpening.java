package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep.Basis;
import io.partita.engine.partitions.replicaset.WritePauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds a moment for one snapshot, whatever the clocks of the nodes say. It first hopes that no item changes while the replica sets freeze their views.
 * Otherwise it races the writes with marks. Only if it keeps losing that race does it pause them. For one thread.
 *
 * <p>A snapshot by commit time needs no moment. Its time is the latest of those of the sets, and each completes its view up to it.
 */
final class SnapshotOpening {
    private final ReplicaSets sets;
    private final LongSupplier ids;
    private final Snapshots.Scope scope;
    private final Basis basis;
    private final Times times;
    private @Nullable SnapshotAttempt latest;

    /** @param earliest the least time of a cut, which all sets close; 0 if the caller needs no time */
    record Times(long earliest, Duration maxAge, Duration lease) {}

    SnapshotOpening(ReplicaSets sets, LongSupplier ids, Snapshots.Scope scope, Times times) {
        this.sets = sets;
        this.ids = ids;
        this.scope = scope;
        Basis moment = scope.ranges().size() > 1 || times.earliest() > 0 ? Basis.COMMON_MOMENT : Basis.OWN_MOMENT;
        this.basis = scope.isByCommitTime() ? Basis.COMMIT_TIME : moment;
        this.times = times;
    }

    /**
     * Opens it in a cluster.
     *
     * @param homes the replica sets that take part in transactions
     */
    Cut openBesideWrites(Supplier<TokenHomes> homes, long nowMillis) {
        if (basis == Basis.COMMIT_TIME) {
            return open(nowMillis);
        }
        Cut cut = withoutPause(scope, basis);
        if (cut == null) {
            cut = withoutPause(scope, Basis.MARKED_MOMENT);
        }
        if (cut == null && !latest().hasUsedAllMarks()) {
            cut = withoutPause(scope.with(homes.get()), Basis.MARKED_MOMENT);
        }
        return cut == null ? open(nowMillis) : cut;
    }

    /** Returns null if writes overtake the attempt, or if a set fails that the snapshot does not read. */
    private @Nullable Cut withoutPause(Snapshots.Scope asked, Basis moment) {
        SnapshotAttempt attempt = new SnapshotAttempt(sets, asked, ids.getAsLong() | 1, moment);
        latest = attempt;
        try {
            return attempt.open(null, times);
        } catch (StoreException failure) {
            attempt.release();
            if (!isOvertaken(failure) && scope.ranges().containsKey(attempt.awaited())) {
                throw failure;
            }
        }
        CallLimit.current().check();
        return null;
    }

    /** Opens it with pauses, if it needs any. An overtaken attempt keeps its pauses until the end, so only writes that were under way can overtake the next. */
    Cut open(long nowMillis) {
        List<SnapshotAttempt> failed = new ArrayList<>();
        try {
            while (true) {
                WritePauses.Turn turn = new WritePauses.Turn(failed.size(), nowMillis, ids.getAsLong() | 1);
                SnapshotAttempt attempt = new SnapshotAttempt(sets, scope, turn.id(), basis);
                latest = attempt;
                try {
                    return attempt.open(turn, times);
                } catch (StoreException failure) {
                    failed.add(attempt);
                    if (!isOvertaken(failure) || failed.size() == WritePauses.MOST_OVERTAKEN) {
                        throw failure;
                    }
                }
                CallLimit.current().check();
            }
        } finally {
            failed.forEach(SnapshotAttempt::release);
        }
    }

    private SnapshotAttempt latest() {
        return Objects.requireNonNull(latest, "no attempt was made");
    }

    /** Whether another opening may succeed. A set that could not freeze a view has been searched for long enough. */
    boolean mayPass(StoreException failure) {
        return failure.code() == ErrorCode.MOVED
                || (latest().isFrozen() && failure.code() != ErrorCode.CORRUPTION && !isOvertaken(failure));
    }

    /** The replica set that could not be reached, if the snapshot has others. */
    OptionalInt away(StoreException failure) {
        boolean isSilent = failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.UNKNOWN_OUTCOME;
        return isSilent && scope.ranges().size() > 1 ? OptionalInt.of(latest().awaited()) : OptionalInt.empty();
    }

    private static boolean isOvertaken(StoreException failure) {
        return failure.code() == ErrorCode.TRANSACTION_CONFLICT;
    }
}
