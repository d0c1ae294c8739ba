package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.consensus.SimulatedSets;
import io.partita.faults.defect.Defect;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sites, and the replica sets that their nodes have made. Size and options follow from the seed. */
public final class WorldCluster {
    static final String NAME = "simulated";
    /** The name of activities that commit a transaction. */
    static final String COORDINATOR = "coordinator";

    private static final int FEWEST_SITES = 3;
    private static final int FEW_PARTITIONS = 4;
    /** Partitions hold a few hundred bytes, and their moves should take a while. */
    private static final long MOVE_BYTES_PER_SECOND = 2_000;

    private static final Duration LOST_AFTER = Duration.ofSeconds(6);
    private static final Duration SCRUB_EVERY = Duration.ofMinutes(2);

    private final Network network;
    private final SimulatedSets sets;
    private final List<Site> sites = new ArrayList<>();
    private final List<HostAndPort> founders;
    private final NodeOptions options;
    private Consumer<Site> transactionFault = site -> {};
    private Function<BackedUpStore, ItemStore> serving = store -> store;

    public WorldCluster(Scheduler scheduler, Defect defect, Focus focus) {
        this(
                scheduler,
                defect,
                FEWEST_SITES + spareSites(scheduler.random(), focus),
                randomOptions(scheduler.random(), focus)
                        .withArchive(
                                focus == Focus.BACKUPS
                                        ? BackupClient.archive(scheduler, defect)
                                        : ArchiveOptions.DEFAULT));
        Random random = scheduler.random();
        for (Site site : sites) {
            if (focus == Focus.TIMES || random.nextInt(4) == 0) {
                site.jump(Duration.ofSeconds(random.nextInt(-3_600, 3_600)));
            }
        }
    }

    public WorldCluster(Scheduler scheduler, Defect defect, int size, NodeOptions options) {
        this(scheduler, defect, size, size, options);
    }

    /** @param started how many of the sites start by themselves */
    public WorldCluster(Scheduler scheduler, Defect defect, int size, int started, NodeOptions options) {
        Random random = scheduler.random();
        this.network = new Network(scheduler, size);
        this.sets = new SimulatedSets(network, defect);
        this.options = options;
        this.founders =
                IntStream.range(0, FEWEST_SITES).mapToObj(Network::address).toList();
        for (int number = 0; number < network.sites(); number++) {
            Site site = new Site(number, this, sets);
            sites.add(site);
            boolean joinsLater = number >= FEWEST_SITES && hasFewPartitions() && random.nextInt(3) == 0;
            if (number < started) {
                scheduler.after(Duration.ofMillis(joinsLater ? random.nextInt(8_000) : 0), "first start", site::start);
            }
        }
    }

    private static int spareSites(Random random, Focus focus) {
        return switch (focus) {
            case NONE, SCHEMAS, LOCKS, BACKUPS -> random.nextInt(3);
            case REMOVAL -> 1;
            case TRANSACTIONS, PARTITIONS, TIMES, STREAMS, COLOCATION -> 0;
        };
    }

    /** Writes are held back already when a few changes wait for indexes. */
    private static NodeOptions randomOptions(Random random, Focus focus) {
        return NodeOptions.of(NAME)
                .withNetwork(new NodeOptions.Network(MessagingOptions.of(NAME), null, null, MOVE_BYTES_PER_SECOND))
                .withPart(
                        new NodeOptions.Part(NodeOptions.Part.DEFAULT.roles(), LOST_AFTER).withScrubEvery(SCRUB_EVERY))
                .withPartitionsPerTable(
                        1 + random.nextInt(focus != Focus.NONE || random.nextBoolean() ? FEW_PARTITIONS : 16))
                .withIndexes(new NodeOptions.IndexWaits(
                        Duration.ofMillis(random.nextBoolean() ? random.nextInt(300) : 0),
                        1 + random.nextInt(20),
                        Duration.ofMillis(random.nextInt(100))));
    }

    /** Whether nodes may come and go at will: the rebalancing of many partitions takes long to simulate. */
    boolean hasFewPartitions() {
        return options.partitionsPerTable() <= FEW_PARTITIONS;
    }

    List<HostAndPort> founders() {
        return founders;
    }

    NodeOptions options() {
        return options;
    }

    Network network() {
        return network;
    }

    List<Site> sites() {
        return sites;
    }

    /** The sets that are not retired. */
    List<SimulatedSet> sets() {
        return sets.lasting();
    }

    ClusterState state() {
        return sets.state();
    }

    /** Sets what may happen to a coordinator before each command that it sends. */
    void onTransactionStep(Consumer<Site> fault) {
        transactionFault = fault;
    }

    /** A node is about to send a request or to propose a command. */
    void beforeStep(Site site) {
        if (network.scheduler().isRunning(COORDINATOR)) {
            transactionFault.accept(site);
        }
    }

    /** A site at which a node runs, if there is one. */
    public Site anySite() {
        List<Site> running = sites.stream().filter(site -> site.node() != null).toList();
        return running.isEmpty()
                ? sites.get(0)
                : running.get(network.scheduler().random().nextInt(running.size()));
    }

    /** Whether no task is left, all nodes are ready or gone, and sets have the number and members that they should. */
    public boolean isAdministrated() {
        return state().tasks().isEmpty()
                // A surplus set ends only when its tokens have expired, which takes too long to simulate.
                && (sets().size() <= 1 + PlacementPolicy.mostDataSets(state())
                        || !state().tokenHomes().earlier().isEmpty())
                && sets().stream().allMatch(this::hasItsMembers)
                && sites.stream().allMatch(Site::isSettled);
    }

    private boolean hasItsMembers(SimulatedSet set) {
        ReplicaSetMembers members = state().set(set.id());
        return members != null
                && members.state() == ReplicaSetMembers.State.ACTIVE
                && set.voters().stream().map(Site::nameOf).toList().equals(members.nodes());
    }

    @Override
    public String toString() {
        return sites + ", " + sets() + ", tasks " + state().tasks();
    }

    /** Lays something over the store of every node that starts from now on. */
    public void serveThrough(Function<BackedUpStore, ItemStore> layer) {
        serving = layer;
    }

    ItemStore served(BackedUpStore store) {
        return serving.apply(store);
    }

    /** Whether the table of the clients is ordered, as far as the replicas know. */
    boolean hasOrderedTable() {
        return sets().stream()
                .flatMap(set -> set.replicas().stream())
                .flatMap(replica -> Stream.ofNullable(replica.catalog().table(Schema.TABLE)))
                .anyMatch(table -> table.key().ordered());
    }
}
