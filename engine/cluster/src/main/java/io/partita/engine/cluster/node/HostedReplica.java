package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.Metadata;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.cluster.environment.NodeScheduler;
import io.partita.engine.cluster.move.MoveSource;
import io.partita.engine.cluster.move.OutgoingMoves;
import io.partita.engine.cluster.node.NodeOptions.IndexWaits;
import io.partita.engine.cluster.pause.PausingGroup;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.cluster.replicaset.WitnessedGroup;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.index.maintenance.IndexMaintenance;
import io.partita.engine.partitions.index.maintenance.IndexSource;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.lock.Tenure;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.replicaset.DemandMeter;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.MarkedGroup;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.WriteOrder;
import io.partita.engine.partitions.replication.StampingGroup;
import io.partita.engine.partitions.transaction.Participants;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * This process's replica of a set. While it leads, it takes the changes of the set into global indexes, and sends partitions to other sets
 * that are to go there.
 */
final class HostedReplica implements WitnessedGroup.Leader, MarkedGroup.Member, AutoCloseable {
    /** A change of leader waits so long for a transaction that holds rows. */
    static final Duration SHORT_TRANSACTION = Duration.ofMillis(500);

    /** How far the time of a set without writes falls behind before its leader closes a later one. */
    private static final long IDLE_MICROS = TimeUnit.SECONDS.toMicros(2);

    private static final Duration LOOK_FOR_HOLDERS = Duration.ofMillis(10);

    private final ConsensusGroup group;
    private final PausingGroup writes;
    private final MarkedGroup marks;
    private final LongSupplier stamps;
    private final HeldViews views;
    private final LockQueues locks;
    private final ScheduledExecutorService background;
    private final ScheduledExecutorService sending;
    private final IndexMaintenance indexes;
    private final OutgoingMoves moves;
    private final LocalReplicaSet set;
    private final Metadata metadata;
    private final Waiting waiting;
    private final LongAdder leaderships = new LongAdder();
    private boolean leading;

    /**
     * A replica that is open.
     *
     * @param parts what it works with
     */
    HostedReplica(int id, ConsensusGroup group, ReplicaKeeper.Parts parts) {
        IndexWaits waits = parts.options().indexes();
        NodeScheduler scheduler = parts.environment().scheduler();
        LongSupplier nanoTime = parts.environment().clock().nanoTime();
        this.group = group;
        this.background = scheduler.newExecutor("indexes-" + id);
        this.sending = scheduler.newExecutor("transfers-" + id);
        this.indexes = new IndexMaintenance(
                new IndexSource(id, group::replica, parts.sets()),
                (table, index) -> parts.changes().accept(new CatalogCommand.RecordFilled(table.id(), index.id(), id)),
                background,
                new IndexMaintenance.Bounds(waits.read(), waits.maxBacklog(), waits.write()),
                new IndexMaintenance.Waits(nanoTime, scheduler::newLock));
        this.stamps = parts.stamps();
        this.views = new HeldViews(nanoTime, () -> {});
        this.writes = new PausingGroup(
                new StampingGroup(group, stamps), scheduler.newExecutor("pauses-" + id), scheduler, nanoTime);
        this.metadata = parts.metadata();
        this.waiting = scheduler;
        this.marks = new MarkedGroup(
                new WitnessedGroup(writes, this, () -> parts.sets().remote(id), scheduler), this, stamps);
        this.locks = new LockQueues(nanoTime, () -> tenure(id));
        this.set = new LocalReplicaSet(
                marks,
                group::readable,
                indexes,
                new DemandMeter(nanoTime, parts.environment().random().samples()),
                new Participants(parts.sets(), other -> parts.metadata().state().isRetired(other)),
                views,
                new WriteOrder(marks, writes),
                locks);
        this.moves = new OutgoingMoves(
                new MoveSource(id, group::replica, group::readBarrier, parts.sets(), locks),
                parts.changes()::accept,
                sending,
                nanoTime,
                parts.rate());
        group.onReplica(replica -> {
            views.close();
            replica.onChanges(this::wake);
        });
        group.replica().onChanges(this::wake);
        group.onLeadership(this::lead);
        if (group.isLeader()) {
            lead(true);
        }
    }

    LockQueues locks() {
        return locks;
    }

    /**
     * Lets the transactions that hold rows end, and puts off new ones until shortly afterwards. A new leader knows no locks, so a writer could
     * pass a holder there and fail its commit. Returns false if a holder is left after the time of a short transaction.
     */
    boolean drainLocks() {
        locks.drainFor(SHORT_TRANSACTION.multipliedBy(2));
        for (long looks = SHORT_TRANSACTION.dividedBy(LOOK_FOR_HOLDERS);
                locks.hasHolderOlderThan(Duration.ZERO);
                looks--) {
            if (looks == 0) {
                return false;
            }
            waiting.pause(LOOK_FOR_HOLDERS);
        }
        return true;
    }

    private Tenure tenure(int id) {
        return new Tenure(
                id, group.leadingTerm(), new Tenure.Catalogs(group.replica().catalog(), metadata.catalog()));
    }

    private void wake() {
        indexes.wake();
        moves.wake();
    }

    /** It may lead before anybody listens, and then be told of it, too. */
    private synchronized void lead(boolean leads) {
        if (leads && !leading) {
            leaderships.increment();
        }
        leading = leads;
        if (leads) {
            indexes.resume();
            moves.resume();
        } else {
            indexes.pause();
            moves.pause();
        }
    }

    /** Called about once a second. It does not block. */
    void tend() {
        group.tend();
        views.expire();
        locks.followTenure();
        long now = stamps.getAsLong();
        if (group.isLeader() && now - group.replica().time() > IDLE_MICROS) {
            try {
                Pending<Result> unused = group.begin(new TransactionCommand.CloseTime(now));
            } catch (StoreException noLongerLeading) {
                // The next leader closes the time.
                return;
            }
        }
    }

    @Override
    public boolean needsWitness() {
        ReplicaSetMembers members = metadata.state().set(group.replica().replicaSetId());
        return members != null && members.nodes().size() > 1 && group.witnessTerm() > 0 && group.isLeader();
    }

    @Override
    public Pending<@Nullable Void> beginBarrier(HostAndPort witness, long term) {
        return group.beginWitnessedBarrier(NodeIdentity.peer(witness), term);
    }

    @Override
    public long leadingTerm() {
        return group.leadingTerm();
    }

    @Override
    public Pending<Long> afterCommitted(LongSupplier reading) {
        Pending<@Nullable Void> barrier = group.beginCommitBarrier();
        CompletableFuture<Long> read = new CompletableFuture<>();
        barrier.onEnd(() -> read.complete(reading.getAsLong()));
        return Pending.deferred(() -> {
            long value = waiting.await(Pending.from(read));
            barrier.get();
            return value;
        });
    }

    /** The set for a read that another member has witnessed, or null if the read needs a barrier of its own. */
    @Nullable
    ReplicaSet witnessed(HostAndPort member, long term) {
        try {
            Runnable earlierMarks = marks.earlierMarks();
            waiting.await(beginBarrier(member, term));
            earlierMarks.run();
            return set.afterBarrier();
        } catch (StoreException unconfirmed) {
            return null;
        }
    }

    /** Works as {@link io.partita.engine.cluster.replicaset.HostedReplicaSets#witnessedAtOnce} says. */
    @Nullable
    ReplicaSet witnessedAtOnce(HostAndPort member, long term) {
        if (marks.hasMarks() || !group.hasAppliedCommitted()) {
            return null;
        }
        Pending<@Nullable Void> barrier = beginBarrier(member, term);
        AtomicBoolean hasEnded = new AtomicBoolean();
        barrier.onEnd(() -> hasEnded.set(true));
        if (!hasEnded.get()) {
            return null;
        }
        barrier.get();
        return set.afterBarrierIfUnlocked();
    }

    long pausedWrites() {
        return writes.pausedWrites();
    }

    int views() {
        return views.count();
    }

    /** How many seconds the closed time of the set is behind this node's clock. */
    long closedTimeLag() {
        long closed = group.replica().closedTime();
        return closed == 0 ? 0 : TimeUnit.MICROSECONDS.toSeconds(Math.max(0, stamps.getAsLong() - closed));
    }

    long leaderships() {
        return leaderships.sum();
    }

    ReplicaStatus status(int replicaSetId) {
        ChangeLog changes = group.replica().changes();
        long waiting = changes.waiting().stream().mapToLong(changes::backlog).sum();
        StoreException failure = group.failure();
        return new ReplicaStatus(
                replicaSetId,
                group.isLeader(),
                group.appliedEntry(),
                waiting,
                failure == null ? "" : String.valueOf(failure.getMessage()));
    }

    ConsensusGroup group() {
        return group;
    }

    ReplicaSet set() {
        return set;
    }

    /** Hands leadership over, finishes what is under way, and closes. */
    @Override
    public void close() {
        moves.close();
        sending.shutdownNow();
        indexes.close();
        background.shutdownNow();
        views.close();
        writes.close();
    }
}
