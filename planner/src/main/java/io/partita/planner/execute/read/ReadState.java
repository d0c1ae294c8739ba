package io.partita.planner.execute.read;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.plan.PlanAccesses;
import io.partita.planner.model.plan.TableAccess;
import io.partita.planner.model.session.SessionOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Which state of the store the reads of one run of a plan see. Safe for any number of threads. */
public final class ReadState implements AutoCloseable {

    /** Each request reads what is committed then. */
    public static final ReadState CURRENT = new ReadState(null, Use.NEVER);

    private final @Nullable SharedSnapshot snapshot;
    private final Use use;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private enum Use {
        /** The statement only keeps the snapshot of its transaction open, which chooses the reads that use it. */
        NEVER,

        /** The plan has one access and runs it once, so one request may be all. That needs no snapshot to be opened. */
        AFTER_ONE_REQUEST,

        ALWAYS
    }

    private ReadState(@Nullable SharedSnapshot snapshot, Use use) {
        this.snapshot = snapshot;
        this.use = use;
    }

    /** The snapshot of a transaction, of which the statement becomes a user. */
    public static ReadState ofTransaction(SharedSnapshot snapshot, boolean isRead) {
        return new ReadState(snapshot.retained(), isRead ? Use.ALWAYS : Use.NEVER);
    }

    /** A state of the statement's own. */
    public static ReadState ofStatement(ItemStore store, PlanAccesses accesses, Duration maxAge) {
        List<TableAccess> all = accesses.all();
        if (all.isEmpty() || (accesses.isSingle() && all.get(0).path() instanceof AccessPath.KeyLookup)) {
            return CURRENT;
        }
        return new ReadState(
                new SharedSnapshot(store, () -> new SnapshotRequest(accesses.indexes(), maxAge)),
                accesses.isSingle() ? Use.AFTER_ONE_REQUEST : Use.ALWAYS);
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
    @Nullable
    Snapshot snapshot() {
        return snapshot == null || use == Use.NEVER ? null : snapshot.get();
    }

    /** Whether a request that may be the only one of its access can read a state of its own. */
    boolean allowsOwnState() {
        return snapshot != null && use == Use.AFTER_ONE_REQUEST && !snapshot.wasAskedFor();
    }

    @Override
    public void close() {
        if (snapshot != null && isClosed.compareAndSet(false, true)) {
            snapshot.release();
        }
    }
}
