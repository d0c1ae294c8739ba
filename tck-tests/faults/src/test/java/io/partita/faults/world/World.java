package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.faults.defect.Defect;
import io.partita.faults.history.ListHistory;
import io.partita.faults.history.SchemaHistory;
import io.partita.faults.history.Teller;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.schedule.Trace;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A cluster with its clients and faults, which all follow from a seed: it lives for some seconds, and is then looked at. */
public final class World {
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** After how long everything has come to an end that was on its way. */
    private static final Duration LATEST = Duration.ofSeconds(6);

    private static final int PARTITION_KEYS = 3;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int ATTEMPTS = 300;
    private static final List<Focus> TURNS = List.of(
            Focus.SCHEMAS, Focus.NONE, Focus.LOCKS, Focus.NONE, Focus.STREAMS, Focus.NONE, Focus.LOCKS, Focus.BACKUPS);

    private final Scheduler scheduler;
    private final WorldCluster cluster;
    private final Histories histories = new Histories();
    private final ListHistory listHistory = new ListHistory();
    private final ListHistory lockHistory = new ListHistory();
    private final CommitTimes commitTimes = new CommitTimes();
    private final SchemaHistory schemaHistory = new SchemaHistory();
    private final Random random;
    private final Focus focus;
    private final Defect defect;
    private final boolean isOrdered;

    /**
     * What a world came to.
     *
     * @param answered how many operations on items have been answered
     * @param unknown how many may have been done or not
     * @param transactions how many transactions have been answered
     */
    public record Summary(Trace trace, int answered, int unknown, int transactions) {}

    private World(Scheduler scheduler, Defect defect, Focus focus, boolean isOrdered) {
        this.isOrdered = isOrdered;
        this.focus = focus;
        this.defect = defect;
        this.scheduler = scheduler;
        this.random = scheduler.random();
        this.cluster = new WorldCluster(scheduler, defect, focus);
    }

    /**
     * Lets a world live. Every third one has an ordered table.
     *
     * @throws AssertionError if something was not as it must be; says how to have it again
     */
    public static Summary live(long seed, Defect defect) {
        return live(seed, defect, TURNS.get(Math.floorMod(seed, TURNS.size())), seed % 3 == 0);
    }

    static Summary live(long seed, Defect defect, Focus focus) {
        return live(seed, defect, focus, false);
    }

    static Summary live(long seed, Defect defect, Focus focus, boolean isOrdered) {
        List<World> worlds = new ArrayList<>();
        try {
            Trace trace = Scheduler.run(seed, scheduler -> {
                World world = new World(scheduler, defect, focus, isOrdered);
                worlds.add(world);
                world.live();
            });
            World world = worlds.get(0);
            return new Summary(
                    trace, world.histories.answered(), world.histories.unknown(), world.listHistory.answered());
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "In the world of the seed " + seed + " (again with -Dpartita.seed=" + seed + "): " + e.getMessage()
                            + ends(worlds),
                    e);
        }
    }

    private static String ends(List<World> worlds) {
        if (worlds.isEmpty() || !Seeds.isReplay()) {
            return "";
        }
        return "\nThe end of the trace:\n"
                + String.join("\n", worlds.get(0).scheduler.trace().end());
    }

    private void live() {
        boolean hasLocks = focus == Focus.LOCKS || focus == Focus.COLOCATION;
        create(isOrdered ? Schema.ordered() : Schema.definition());
        if (hasLocks) {
            create(LockingClient.TABLE);
        }
        StreamClient reader = focus == Focus.STREAMS ? beginStream() : null;
        BackupClient backups = focus == Focus.BACKUPS ? new BackupClient(cluster) : null;
        if (backups != null) {
            backups.begin();
        }
        Faults faults = new Faults(cluster);
        scheduler.start(new Group("faults"), "faults", faults::happen);
        if (focus == Focus.COLOCATION) {
            faults.leaveRests(LockRequest.GRACE.multipliedBy(2));
            useBesideMoves();
        } else {
            use(backups);
        }
        if (focus == Focus.LOCKS) {
            // A new leader grants no lock in its grace period, so some leaders have to last longer.
            faults.leaveRests(LockRequest.GRACE.multipliedBy(2));
            useLocks();
        }
        faults.end();
        if (backups != null) {
            scheduler.pause(LATEST);
            backups.check();
        }
        Agreement agreement = new Agreement(cluster);
        scheduler.pause(LATEST);
        agreement.await();
        untilDone(World::awaitFilled);
        new RandomClient(cluster, histories, PARTITION_KEYS).readAll();
        histories.check();
        commitTimes.check();
        listHistory.check(new TransactionClient(cluster, listHistory, commitTimes).last());
        if (focus == Focus.SCHEMAS) {
            untilDone(store -> SchemaHistory.check(
                    "The table",
                    SchemaClient.columns(store.describeTable(Schema.TABLE)),
                    schemaHistory.acknowledged()));
        } else if (hasLocks) {
            untilDone(store -> lockHistory.check(LockingClient.last(store)));
        }
        if (reader != null) {
            scheduler.end(reader.activities());
            untilDone(reader::check);
        }
        untilDone(Agreement::checkIndexes);
        untilDone(Agreement::checkLateIndex);
        // Housekeeping goes on, so everybody may have to apply something again.
        agreement.await();
        agreement.checkReplicas();
    }

    private void create(TableDefinition table) {
        untilDone(store -> store.createTable(focus == Focus.COLOCATION ? TableMover.ofSql(table) : table));
    }

    /** Clients work for as long as the tables are on their way. */
    private void useBesideMoves() {
        Group group = new Group("clients");
        CompletableFuture<Boolean> moved = start(group, "mover", () -> new TableMover(cluster, Schema.TABLE).use(2));
        scheduler.start(
                group, "mover of the locked rows", () -> new TableMover(cluster, LockingClient.TABLE.name()).use(2));
        List<CompletableFuture<Boolean>> done = new ArrayList<>(List.of(moved, start(group, "locks", this::useLocks)));
        for (int i = 0; i < 2; i++) {
            for (IntConsumer client : List.<IntConsumer>of(
                    new RandomClient(cluster, histories, PARTITION_KEYS)::use,
                    new TransactionClient(cluster, listHistory, commitTimes)::use)) {
                done.add(start(group, "client " + done.size(), () -> {
                    for (int bursts = 0; bursts < ATTEMPTS && !moved.isDone(); bursts++) {
                        client.accept(3);
                        scheduler.pause(scheduler.about(PAUSE.multipliedBy(3)));
                    }
                }));
            }
        }
        scheduler.start(group, "index maker", () -> new IndexMaker(cluster).use(random.nextInt(4)));
        scheduler.start(group, "map maker", () -> new MapMaker(cluster, Schema.TABLE).use(random.nextInt(8)));
        awaitClients(group, done);
    }

    private StreamClient beginStream() {
        untilDone(StreamClient::switchOn);
        StreamClient reader = new StreamClient(cluster, defect);
        scheduler.start(reader.activities(), "stream reader", reader::follow);
        return reader;
    }

    /** Clients come and go. */
    private void use(@Nullable BackupClient backups) {
        int clients = 2 + random.nextInt(4);
        Group group = new Group("clients");
        List<CompletableFuture<Boolean>> done = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            int operations = 10 + random.nextInt(30);
            RandomClient client = new RandomClient(cluster, histories, PARTITION_KEYS);
            done.add(start(group, "client " + i, () -> client.use(operations)));
        }
        for (int i = focus == Focus.TRANSACTIONS || focus == Focus.TIMES ? 5 : random.nextInt(5); i > 1; i--) {
            int transactions = 10 + random.nextInt(30);
            done.add(start(
                    group,
                    "transactions " + i,
                    () -> new TransactionClient(cluster, listHistory, commitTimes).use(transactions)));
        }

        for (int i = focus == Focus.SCHEMAS ? 3 : 0; i > 0; i--) {
            scheduler.start(group, "schema " + i, () -> new SchemaClient(cluster, schemaHistory).use(30));
        }
        if (backups != null) {
            backups.start(group);
            done.add(start(group, "time for backups", () -> scheduler.pause(Duration.ofSeconds(10))));
            scheduler.start(
                    group,
                    "map maker of the bank",
                    () -> new MapMaker(cluster, Teller.TABLE).use(5 + random.nextInt(20)));
        }
        if (random.nextBoolean()) {
            scheduler.start(group, "index maker", () -> new IndexMaker(cluster).use(1 + random.nextInt(4)));
        }
        if (focus == Focus.PARTITIONS || focus == Focus.TIMES || focus == Focus.STREAMS || random.nextBoolean()) {
            scheduler.start(group, "map maker", () -> new MapMaker(cluster, Schema.TABLE).use(1 + random.nextInt(20)));
        }
        if (focus == Focus.REMOVAL
                || (focus != Focus.STREAMS && cluster.hasFewPartitions() && random.nextInt(3) == 0)) {
            scheduler.start(group, "operator", new Operator(cluster)::removeNode);
        }
        awaitClients(group, done);
    }

    private void useLocks() {
        Group group = new Group("locking clients");
        List<CompletableFuture<Boolean>> done = new ArrayList<>();
        KeptLockRivals rivals = new KeptLockRivals(cluster);
        for (int i = 0; i < 4; i++) {
            String name = "kept lock " + i;
            scheduler.start(group, name, () -> rivals.compete(name, 100));
            done.add(start(group, "locks " + i, () -> new LockingClient(cluster, lockHistory).use(10)));
        }
        scheduler.start(group, "map maker of the locked rows", () -> {
            MapMaker maker = new MapMaker(cluster, LockingClient.TABLE.name());
            for (int i = 0; i < 10; i++) {
                scheduler.pause(scheduler.about(LockRequest.GRACE.dividedBy(2)));
                maker.use(2);
            }
        });
        awaitClients(group, done);
    }

    private void awaitClients(Group group, List<CompletableFuture<Boolean>> done) {
        CompletableFuture<Void> all = CompletableFuture.allOf(done.toArray(CompletableFuture<?>[]::new));
        if (!scheduler.until(all, LONGEST, "the clients")) {
            throw new AssertionError("The clients do not come to an end: " + cluster);
        }
        scheduler.end(group);
    }

    private CompletableFuture<Boolean> start(Group group, String name, Runnable client) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        scheduler.start(group, name, () -> {
            client.run();
            ended.complete(true);
        });
        return ended;
    }

    private static void awaitFilled(ItemStore store) {
        if (!IndexMaker.isFilled(store)) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "An index is being filled");
        }
    }

    /** Has some process do something that may be done twice. */
    private void untilDone(Consumer<ItemStore> operation) {
        for (int attempt = 1; ; attempt++) {
            Site site = cluster.anySite();
            try {
                boolean unused = new Asking<>(cluster, site, process -> {
                            operation.accept(process.store());
                            return true;
                        })
                        .answer();
                return;
            } catch (StoreException e) {
                if (e.code() == ErrorCode.RESOURCE_IN_USE) {
                    return;
                } else if (attempt == ATTEMPTS || e.code() == ErrorCode.INTERNAL) {
                    throw new AssertionError("What must go on at last does not: " + cluster, e);
                }
            }
            scheduler.pause(PAUSE);
        }
    }

    /** Where the replicas of the sets are, for whoever looks for an error. */
    @Override
    public String toString() {
        return cluster.toString();
    }
}
