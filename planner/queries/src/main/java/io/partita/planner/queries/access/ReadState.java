package io.partita.planner.queries.access;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.PlanAccesses;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.read.context.OptimisticRun;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TransactionOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Which state of the store the reads of one run of a plan see. Safe for any number of threads. */
public final class ReadState implements AutoCloseable {

    /** Each request reads what is committed then. */
    public static final ReadState CURRENT = new ReadState(null, Use.NEVER);

    /** A scan of a table with more items belongs to a report, which can afford a snapshot. */
    private static final long SMALL_TABLE = 1_000;

    private final @Nullable SharedSnapshot snapshot;
    private final Use use;

    /** The state of an optimistic attempt, or null. */
    private final @Nullable Snapshot attempt;

    /** Null unless the run is first tried without a snapshot. */
    private final @Nullable Trial optimistic;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Whether a request with a state of its own would only repeat the attempts of the run. */
    private volatile boolean hasTriedIndexes;

    private volatile @Nullable Runnable afterClose;

    private record Trial(ItemStore store, PlanAccesses accesses) {}

    private enum Use {
        /** The statement only keeps the snapshot of its transaction open, which chooses the reads that use it. */
        NEVER,

        /** The plan has one access and runs it once, so one request may be all. That needs no snapshot to be opened. */
        AFTER_ONE_REQUEST,

        ALWAYS
    }

    private ReadState(@Nullable SharedSnapshot snapshot, Use use) {
        this(snapshot, use, null, null);
    }

    private ReadState(
            @Nullable SharedSnapshot snapshot, Use use, @Nullable Snapshot attempt, @Nullable Trial optimistic) {
        this.snapshot = snapshot;
        this.use = use;
        this.attempt = attempt;
        this.optimistic = optimistic;
    }

    public static ReadState ofAttempt(Snapshot attempt) {
        return new ReadState(null, Use.NEVER, attempt, null);
    }

    /** The snapshot of a transaction, of which the statement becomes a user. */
    public static ReadState ofTransaction(SharedSnapshot snapshot, boolean isRead) {
        return new ReadState(snapshot.retained(), isRead ? Use.ALWAYS : Use.NEVER);
    }

    /** A state of the statement's own. */
    public static ReadState ofStatement(ItemStore store, PlanAccesses accesses, TransactionOptions options) {
        List<TableAccess> all = accesses.all();
        if (all.isEmpty() || (accesses.isSingle() && all.get(0).path() instanceof AccessPath.KeyLookup)) {
            return CURRENT;
        }
        // In one process any commit fails an attempt, so only a short one pays.
        boolean isOptimistic = store.capabilities().hasItemsInProcess()
                ? accesses.isSmall() && !accesses.isSingle()
                : store.capabilities().snapshots() == Snapshot.Support.DISTRIBUTED
                        && all.stream().noneMatch(ReadState::isLongScan);
        Duration age = options.snapshotAge();
        return new ReadState(
                new SharedSnapshot(store, () -> new SnapshotRequest(accesses.indexes(), age)),
                accesses.isSingle() ? Use.AFTER_ONE_REQUEST : Use.ALWAYS,
                null,
                isOptimistic ? new Trial(store, accesses) : null);
    }

    /** Returns this state, whose end then also ends the use of something of its transaction. */
    public ReadState closing(Runnable release) {
        ReadState own = equals(CURRENT) ? new ReadState(null, Use.NEVER) : this;
        Runnable earlier = own.afterClose;
        own.afterClose = earlier == null
                ? release
                : () -> {
                    earlier.run();
                    release.run();
                };
        return own;
    }

    /** Returns a state of the same tables that includes the commits so far. The caller closes it. */
    public ReadState later() {
        return snapshot == null || use == Use.NEVER
                ? CURRENT
                : new ReadState(snapshot.another(), use, null, optimistic);
    }

    private static boolean isLongScan(TableAccess access) {
        return access.path() instanceof AccessPath.SegmentedScan scan
                && scan.table().description().size().items() > SMALL_TABLE;
    }

    /** Whether an {@link OptimisticRun} may spare the statement its snapshot. */
    public boolean isOptimistic() {
        return optimistic != null;
    }

    public <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        Trial trial = Objects.requireNonNull(optimistic);
        return trial.store().readOptimistically(state -> {
            hasTriedIndexes = !trial.accesses().indexes().values().stream().allMatch(Set::isEmpty);
            return reading.apply(state);
        });
    }

    /** Whether accesses have to see one state. In a cluster, eventually consistent reads of document tables keep their speed instead. */
    public static boolean isNeeded(
            Capabilities store, List<TableAccess> accesses, SessionOptions options, boolean isOfWrite) {
        return isOfWrite
                || store.snapshots() == Snapshot.Support.LOCAL
                || accesses.stream()
                        .anyMatch(access -> access.consistent() != null
                                ? access.consistent()
                                : options.consistentReads()
                                        || access.path().targets().stream()
                                                .anyMatch(target -> TableTraits.isSqlTable(target.table()
                                                        .description()
                                                        .definition())));
    }

    /** The snapshot of a request, or null for the current state. */
    public @Nullable Snapshot snapshot() {
        return snapshot == null || use == Use.NEVER ? attempt : snapshot.get();
    }

    /** The snapshot that all further requests read, or null if they may see later states. */
    public @Nullable Snapshot lasting() {
        return snapshot != null && use != Use.NEVER && snapshot.wasAskedFor() ? snapshot.get() : null;
    }

    /** Whether a request that may be the only one of its access can read a state of its own. */
    public boolean allowsOwnState() {
        return snapshot != null && use == Use.AFTER_ONE_REQUEST && !hasTriedIndexes && !snapshot.wasAskedFor();
    }

    @Override
    public void close() {
        Runnable release = afterClose;
        if ((snapshot != null || release != null) && isClosed.compareAndSet(false, true)) {
            if (snapshot != null) {
                snapshot.release();
            }
            if (release != null) {
                release.run();
            }
        }
    }
}
