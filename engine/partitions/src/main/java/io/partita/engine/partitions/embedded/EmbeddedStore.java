package io.partita.engine.partitions.embedded;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityContext;
import io.partita.engine.partitions.capacity.CapacityService;
import io.partita.engine.partitions.capacity.CapacityStore;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.index.maintenance.IndexMaintenance;
import io.partita.engine.partitions.index.maintenance.IndexSource;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.JobRunner;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.mirror.MirroringStore;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.replicaset.DemandMeter;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.partitions.replication.StampingGroup;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.TableControl;
import io.partita.engine.partitions.routing.draft.DraftRecovery;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.PublishedTables;
import io.partita.engine.partitions.statistics.SampledStore;
import io.partita.engine.partitions.transaction.Coordinator;
import io.partita.engine.partitions.transaction.Participants;
import io.partita.engine.partitions.transaction.ShareRecovery;
import io.partita.engine.partitions.upkeep.ConversionSweep;
import io.partita.engine.partitions.upkeep.ExpirySweep;
import io.partita.engine.partitions.upkeep.GuardSweep;
import io.partita.engine.partitions.upkeep.LinkRebuild;
import io.partita.engine.partitions.upkeep.StreamTrimming;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.vectors.DerivedGraphs;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A store in this process: a replication group of one whose replica holds all partitions of all tables.
 *
 * <p>Every read sees all writes that were acknowledged before it began, eventually consistent ones included; they
 * only cost less. Global indexes are written with their items. If changes still wait for an index, its reader waits up to
 * {@link EmbeddedOptions#indexWait}, and reads what is there then.
 */
public final class EmbeddedStore implements CatalogChanges {
    private static final int SET = 0;

    private static final Duration TENDING = Duration.ofSeconds(1);

    private final OrderedStore ordered;
    private final ScheduledExecutorService background;
    private final ReplicationGroup group;

    /** Takes the commands of callers; index maintenance always uses the group itself. */
    private final ReplicationGroup callers;

    private final IndexMaintenance maintenance;

    private final DerivedGraphs graphs;
    private final Replica replica;
    private final Participants participants;
    private final HeldViews views;
    private final GuardSweep guards;
    private final LinkRebuild links;
    private final BackgroundLoop tending;
    private final List<BackgroundLoop> upkeep;
    private final ReplicaSet set;
    private final AtomicLong transactionNumbers;
    private final CapacityService capacity;
    private final BackgroundLoop metering;
    private final BackgroundLoop drafts;
    private final DraftRecovery abandoned;

    /** Until then, even a store that is read-only changes the catalog of its working copy. */
    private volatile boolean isOpen;

    private EmbeddedStore(
            OrderedStore ordered,
            EmbeddedOptions options,
            InstantSource clock,
            LongSupplier nanoTime,
            ScheduledExecutorService background,
            Executor committer,
            boolean readOnly) {
        this.replica = options.defersIndexes() ? Replica.open(ordered, SET) : Replica.openAlone(ordered);
        this.ordered = ordered;
        this.graphs = new DerivedGraphs(options.graphs(), JobRunner.stepsOfReplicas());
        if (!readOnly) {
            replica.vectors().derive(graphs, replica.catalog());
        }
        // One process can count its transactions, from a number that differs after a restart.
        this.transactionNumbers = new AtomicLong(replica.appliedIndex());
        this.background = background;
        this.group = new StampingGroup(
                new SingleReplicaGroup(replica, GroupLimits.EMBEDDED, committer),
                () -> TimedNames.micros(clock.instant()));
        this.callers = readOnly ? new ReadOnlyGroup(group) : new ReserveGuard(group, ordered, replica::catalog);
        if (!readOnly) {
            ordered.keepReserve();
        }
        ReplicaSet unhindered = new LocalReplicaSet(group, () -> replica, IndexBacklog.IGNORED);
        this.maintenance = new IndexMaintenance(
                new IndexSource(SET, () -> replica, id -> unhindered),
                this::activate,
                background,
                options.maintenanceBounds(),
                new IndexMaintenance.Waits(System::nanoTime, () -> new ReentrantLock(true)));
        replica.onChanges(maintenance::wake);
        this.participants = new Participants(id -> unhindered, id -> false);
        ShareRecovery recovery = new ShareRecovery(participants, System::nanoTime);
        replica.shares().all().forEach(share -> participants.end(SET, share));
        this.tending = new BackgroundLoop(background, () -> tend(recovery), failure -> TENDING);
        this.views = new HeldViews(System::nanoTime, () -> tending.wakeAfter(TENDING));
        this.guards = new GuardSweep(replica, unhindered);
        this.links = new LinkRebuild(replica, callers, guards, new OwnCatalog(replica)::awaitCommit);
        this.upkeep = readOnly ? List.of() : upkeep(unhindered, options, clock);
        IntUnaryOperator chance = bound -> ThreadLocalRandom.current().nextInt(bound);
        DemandMeter meter = options.capacity().throttles() ? new DemandMeter(nanoTime, chance) : null;
        this.set = new LocalReplicaSet(
                callers,
                () -> replica,
                maintenance,
                meter,
                participants,
                views,
                null,
                new LockQueues(System::nanoTime));
        CatalogSource published = new PublishedTables(new OwnCatalog(replica));
        TableControl tables = new TableControl(published, this, id -> set, clock, options.partitionsPerTable());
        this.metering = new BackgroundLoop(background, () -> meter(!readOnly), failure -> TENDING);
        this.capacity = new CapacityService(
                new CapacityContext(
                        options.capacity(), published, tables, this, id -> set, clock, nanoTime, chance, List::of),
                () -> metering.wakeAfter(TENDING));
        this.abandoned =
                new DraftRecovery(new OwnCatalog(replica), this, id -> isOpen ? set : unhindered, clock, nanoTime);
        this.drafts = new BackgroundLoop(background, () -> readOnly ? null : abandoned.step(), failure -> TENDING);
        try {
            abandoned.afterRestart();
        } catch (StoreException failure) {
            // The loop tries again when there is room.
            if (failure.code() != ErrorCode.STORAGE_FULL) {
                throw failure;
            }
        }
        isOpen = true;
        watchDrafts();
        maintenance.resume();
        upkeep.forEach(loop -> loop.wakeAfter(Duration.ZERO));
        if (capacity.isNeeded()) {
            metering.wakeAfter(TENDING);
        }
    }

    private void activate(Table table, Index index) {
        group.apply(new CatalogCommand.ActivateIndex(table.id(), index.id()));
        upkeep.forEach(loop -> loop.wakeAfter(Duration.ZERO));
    }

    private @Nullable Duration meter(boolean mayWrite) {
        byte[] unused = capacity.endRound();
        if (mayWrite) {
            capacity.adapt();
        }
        return capacity.isNeeded() ? TENDING : null;
    }

    /** The loops rest while no table needs them. */
    private List<BackgroundLoop> upkeep(ReplicaSet unhindered, EmbeddedOptions options, InstantSource clock) {
        ReplicaSets sets = id -> unhindered;
        ExpirySweep sweep = new ExpirySweep(
                sets,
                () -> routers(unhindered, options, clock).apply(new PublishedTables(new OwnCatalog(replica))),
                clock::millis);
        StreamTrimming trimming = new StreamTrimming(sets, replica::catalog, clock::millis);
        ConversionSweep conversions = new ConversionSweep(sets);

        return List.of(
                new BackgroundLoop(background, () -> convert(conversions, clock), failure -> TENDING),
                new BackgroundLoop(background, () -> guards.step() ? Duration.ZERO : null, failure -> TENDING),
                new BackgroundLoop(background, () -> sweep(sweep), failure -> TENDING),
                new BackgroundLoop(background, () -> trim(trimming), failure -> StreamTrimming.PAUSE));
    }

    /** Every write waits behind a step, so the sweep rests twice as long as it has worked. */
    private @Nullable Duration convert(ConversionSweep sweep, InstantSource clock) {
        long began = clock.millis();
        if (sweep.step(replica)) {
            return Duration.ofMillis(
                    Math.max(0, Math.min(2 * (clock.millis() - began), ConversionSweep.PAUSE.toMillis())));
        }
        return ConversionSweep.concerns(replica) ? ConversionSweep.PAUSE : null;
    }

    private @Nullable Duration trim(StreamTrimming trimming) {
        if (!StreamTrimming.concerns(replica)) {
            return null;
        }
        trimming.step(replica);
        return StreamTrimming.PAUSE;
    }

    private @Nullable Duration sweep(ExpirySweep sweep) {
        if (!ExpirySweep.concerns(replica)) {
            return null;
        }
        return sweep.step(replica) ? Duration.ZERO : ExpirySweep.PAUSE;
    }

    /** Only transactions that have read a snapshot have shares here, so the same wake-ups serve both. */
    private @Nullable Duration tend(ShareRecovery recovery) {
        views.expire();
        recovery.step(List.of(replica));
        return views.count() > 0 || !replica.shares().all().isEmpty() ? TENDING : null;
    }

    /** Holds the generator, which takes some milliseconds to make. */
    private static final class RandomIds {
        private static final SecureRandom RANDOM = new SecureRandom();
    }

    /**
     * The store that lies in an ordered store, which belongs to it from here on, as the executor does.
     *
     * @param clock says when tables are made and items are written, and when request tokens expire
     * @param background does what writes leave to be done later
     * @param committer syncs writes that nobody waits for; it stays the caller's
     */
    public static BackedUpStore open(
            OrderedStore ordered,
            EmbeddedOptions options,
            InstantSource clock,
            ScheduledExecutorService background,
            Executor committer) {
        return open(ordered, options, clock, System::nanoTime, background, committer);
    }

    /** The same with the clock by which capacity is metered. */
    public static BackedUpStore open(
            OrderedStore ordered,
            EmbeddedOptions options,
            InstantSource clock,
            LongSupplier nanoTime,
            ScheduledExecutorService background,
            Executor committer) {
        return route(
                new EmbeddedStore(ordered, options, clock, nanoTime, background, committer, false), options, clock);
    }

    /** The same for a store that refuses writes. It still completes the index maintenance that the last writer left. */
    static ItemStore openReadOnly(
            OrderedStore workingCopy, EmbeddedOptions options, ScheduledExecutorService background) {
        return route(
                new EmbeddedStore(
                        workingCopy,
                        options,
                        InstantSource.system(),
                        System::nanoTime,
                        background,
                        Runnable::run,
                        true),
                options,
                InstantSource.system());
    }

    private Function<CatalogSource, RoutedStore> routers(
            ReplicaSet only, EmbeddedOptions options, InstantSource clock) {
        Coordinator coordinator =
                Coordinator.embedded(only, LedgerState.read(ordered), clock, transactionNumbers::incrementAndGet);
        return catalog -> new RoutedStore(
                catalog,
                id -> only,
                true,
                coordinator,
                new TableControl(catalog, this, id -> only, clock, options.partitionsPerTable()),
                () -> RandomIds.RANDOM.nextLong());
    }

    private static BackedUpStore route(EmbeddedStore parts, EmbeddedOptions options, InstantSource clock) {
        Replica replica = parts.replica;
        ReplicaSet set = parts.set;
        Function<CatalogSource, RoutedStore> routers = parts.routers(set, options, clock);
        EngineParts engine = new EngineParts(
                new OwnCatalog(replica),
                parts,
                id -> set,
                routers,
                () -> List.of(SET),
                options.partitionsPerTable(),
                new LoneHost(
                        clock,
                        () -> RandomIds.RANDOM.nextLong(),
                        !(parts.callers instanceof ReadOnlyGroup),
                        parts.ordered::isFull));
        BackedUpStore store = new BackedUpStore(
                new MirroringStore(
                        new SampledStore(
                                new CapacityStore(routers.apply(new PublishedTables(engine.catalog())), parts.capacity),
                                engine),
                        engine),
                engine,
                options.archive(),
                parts::close);
        store.beginIfNeeded();
        return store;
    }

    /** The catalog of the only replica. */
    private record OwnCatalog(Replica replica) implements CatalogSource {

        @Override
        public Catalog catalog() {
            return replica.catalog();
        }

        /** Nothing moves here, but tables are replaced, and closed for a verdict. */
        @Override
        public boolean follow(int attempts) {
            return attempts < 2 || awaitCommit(attempts);
        }

        @Override
        public boolean awaitCommit(int attempts) {
            Duration pause = CatalogSource.commitPause(attempts);
            if (pause != null) {
                LockSupport.parkNanos(pause.toNanos());
                CallLimit.current().check();
            }
            return pause != null;
        }
    }

    @Override
    public void make(CatalogCommand change) {
        if (change instanceof CatalogCommand.CloseTables close) {
            abandoned.checkAlive(close.publication().draft());
        }
        if (change instanceof CatalogCommand.DropIndex drop) {
            links.around(drop, () -> apply(drop));
        } else {
            apply(change);
        }
        watchDrafts();
        upkeep.forEach(loop -> loop.wakeAfter(Duration.ZERO));
    }

    private void apply(CatalogCommand change) {
        for (int attempts = 1; ; attempts++) {
            try {
                (isOpen ? callers : group).apply(change);
                return;
            } catch (StoreException refusal) {
                if (refusal.code() != ErrorCode.MOVED || !new OwnCatalog(replica).follow(attempts)) {
                    throw refusal;
                }
            }
        }
    }

    @Override
    public void abandon(String draft) {
        abandoned.abandon(draft);
        drafts.wakeAfter(DraftRecovery.PAUSE);
    }

    private void watchDrafts() {
        if (isOpen && DraftRecovery.concerns(replica.catalog())) {
            drafts.wakeAfter(DraftRecovery.PAUSE);
        }
    }

    /** Does what it waits for. */
    @Override
    public void awaitFilled(String tableName, String indexName) {
        Table table = replica.catalog().table(tableName);
        Index index = table == null ? null : table.index(indexName);
        if (table != null && index != null) {
            maintenance.fill(table, index);
        }
    }

    @Override
    public boolean isAlone() {
        return replica.isAlone();
    }

    @Override
    public Placement placement() {
        return Placement.EMBEDDED;
    }

    private void close() {
        maintenance.close();
        tending.close();
        metering.close();
        drafts.close();
        upkeep.forEach(BackgroundLoop::close);
        background.shutdownNow();
        boolean interrupted = false;
        while (!background.isTerminated()) {
            try {
                // What runs is one step, which ends.
                background.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        group.close();
        graphs.close();
        views.close();
        ordered.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
