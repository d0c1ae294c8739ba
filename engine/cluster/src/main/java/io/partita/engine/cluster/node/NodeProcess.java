package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.Administrator;
import io.partita.engine.cluster.administration.AdoptedChanges;
import io.partita.engine.cluster.administration.Adoption;
import io.partita.engine.cluster.administration.HeartbeatWatch;
import io.partita.engine.cluster.administration.Saturation;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.ClusterHandler;
import io.partita.engine.cluster.discovery.ClusterKnowledge;
import io.partita.engine.cluster.discovery.NodeUsage;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.cluster.environment.NodeNetwork;
import io.partita.engine.cluster.environment.NodeScheduler;
import io.partita.engine.cluster.move.MoveRate;
import io.partita.engine.cluster.replicaset.CallerContext;
import io.partita.engine.cluster.replicaset.RemoteReplicaSet;
import io.partita.engine.cluster.replicaset.ReplicaLocation;
import io.partita.engine.cluster.replicaset.ReplicaSetHandler;
import io.partita.engine.messaging.MessageHandler;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityContext;
import io.partita.engine.partitions.capacity.CapacityService;
import io.partita.engine.partitions.capacity.CapacityStore;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.NodeRegistration.Role;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.mirror.MirroringStore;
import io.partita.engine.partitions.older.LedgerRecovery;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ReplicaSets;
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
import io.partita.engine.partitions.transaction.Timekeepers;
import io.partita.engine.partitions.upkeep.ConversionSweep;
import io.partita.engine.partitions.upkeep.ExpirySweep;
import io.partita.engine.partitions.upkeep.StreamTrimming;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process of a cluster. The first three processes that are named found it, or a single one: each of them has a replica of
 * the metadata set, which keeps the catalog and what the cluster consists of. Everybody else joins. From then on a process has the replicas that
 * the cluster's state gives it.
 *
 * <p>Its store may be used as soon as it is there: what cannot be answered while there is no leader, or while the cluster is being
 * formed, waits for a while, and fails with UNAVAILABLE. Safe for any number of threads.
 */
public final class NodeProcess implements AutoCloseable {
    private static final int FOUNDERS = 3;
    private static final Duration REQUEST = Duration.ofSeconds(15);
    private static final Duration SEARCH = Duration.ofSeconds(10);
    private static final Duration OFTEN = Duration.ofMillis(200);
    private static final Duration LIFE = Duration.ofMillis(500);
    private static final Duration SELDOM = Duration.ofSeconds(2);
    private static final Duration TENDING = Duration.ofSeconds(1);

    /** Recovery finishes transactions within seconds. A lock that is older says that something prevents it. */
    private static final Duration LONGEST_LOCK = Duration.ofMinutes(1);

    /** So that a round that always finds something to do does not keep its thread. */
    private static final int MOST_ROUNDS = 100;

    private final NodeIdentity identity;
    private final OpenedParts opened;
    private final HostedReplicas hosted;
    private final DamagedReplicas damagedReplicas;
    private final NodeScheduler scheduler;
    private final HeartbeatWatch watch;
    private final CompletableFuture<StoreException> refusal = new CompletableFuture<>();
    private final NodeNetwork network;
    private final ClusterClient client;
    private final ClusterReplicaSets sets;
    private final Supplier<List<HostAndPort>> others;
    private final ClusterView view;
    private final FeatureUpgrade upgrade;
    private final UsageWatch usage;
    private final NodeAdmission admission;
    private final CredentialsFeed credentials;
    private final CatalogChanges changes;
    private final BackedUpStore store;
    private final CapacityService capacity;
    private final Scrubbing scrubbing;
    private final Administrator administrator;

    /** Only for the thread that works on the cluster. */
    private boolean led;

    private volatile boolean stopping;

    private NodeProcess(
            NodeIdentity identity,
            NodeEnvironment environment,
            List<HostAndPort> join,
            NodeOptions options,
            OpenedParts opened) {
        InstantSource clock = environment.clock().date();
        LongSupplier nanoTime = environment.clock().nanoTime();
        NodeDirectory directory = NodeDirectory.open(environment.disk(), identity, environment.random());
        this.identity = identity;
        this.opened = opened;
        this.scheduler = environment.scheduler();
        this.network = environment.network();
        this.hosted = new HostedReplicas(nanoTime);
        this.damagedReplicas = new DamagedReplicas(identity.name(), hosted);
        this.watch = new HeartbeatWatch(nanoTime, options.part().lostAfter());
        this.client = new ClusterClient(network, identity.name(), REQUEST);
        this.sets = new ClusterReplicaSets(this::state, contacts(join), callerContext(nanoTime));
        this.others = others();
        this.usage = new UsageWatch(environment.processorLoad(), client);
        RemoteReplicaSet metadata = sets.remote(ClusterState.METADATA_SET_ID);
        this.view = new ClusterView(hosted, sets, client, others, scheduler, nanoTime);
        this.upgrade = new FeatureUpgrade(view, client, directory, hosted, refusal::complete);
        this.admission = new NodeAdmission(options.messaging().secret(), directory, view);
        this.credentials = new CredentialsFeed(view, admission);
        CatalogSource served = new ServedCatalog(view, admission, scheduler);
        this.changes = new AdoptedChanges(
                new MetadataChanges(metadata, view, scheduler), served, view::formed, new Adoption(sets));
        CatalogSource published = new PublishedTables(served);
        TableControl tables = new TableControl(published, changes, sets, clock, options.partitionsPerTable());
        NodeSurvey survey = new NodeSurvey(this::state, network, identity.name());
        this.capacity = new CapacityService(
                new CapacityContext(
                        options.capacity(),
                        published,
                        tables,
                        changes,
                        sets,
                        clock,
                        nanoTime,
                        environment.random().samples(),
                        survey::reports),
                () -> {});
        MoveRate rate = new MoveRate(options.network().moveBytesPerSecond(), nanoTime);
        BoundedClock bounded = new BoundedClock(environment.clock());
        LongSupplier stamps = () -> upgrade.isAmongPeers() ? bounded.micros() : 0;
        ReplicaKeeper keeper = new ReplicaKeeper(
                identity,
                directory,
                hosted,
                damagedReplicas,
                new ReplicaKeeper.Parts(sets, changes::make, view, options, stamps, rate, environment));
        opened.add(hosted);
        listen(survey);
        List<HostAndPort> founders = founders(join);
        openMetadata(directory, keeper, founders);
        this.scrubbing = new Scrubbing(
                identity.name(),
                view,
                hosted,
                damagedReplicas,
                new Scrubbing.Others(client, scheduler),
                options.part().scrubEvery(),
                nanoTime);
        this.administrator = new Administrator(
                view,
                sets,
                new GroupChanges(view, sets, client),
                watch,
                options.part().splits(),
                new Saturation(
                        view::leaderOf,
                        node -> Optional.ofNullable(usage.all().get(node)).map(NodeUsage::processorPercent),
                        nanoTime),
                failure -> scheduler.report("cluster maintenance", failure));
        begin(
                new Enrollment(
                        identity,
                        directory,
                        founders,
                        options,
                        view,
                        admission,
                        environment.random(),
                        refusal::complete),
                keeper);
        LongSupplier millis = () -> TimeUnit.MICROSECONDS.toMillis(bounded.micros());
        Coordinator coordinator =
                new Coordinator(sets, clock, environment.random().ids(), view::state);
        Function<CatalogSource, RoutedStore> routers = catalog -> new RoutedStore(
                catalog,
                usage.counting(sets),
                !options.indexes().read().isZero(),
                coordinator,
                new TableControl(catalog, changes, sets, clock, options.partitionsPerTable()),
                environment.random().ids()::nextLong);
        NodeHost host = new NodeHost(environment, bounded, view);
        EngineParts engine = new EngineParts(
                served, changes, sets, routers, host::replicaSetIds, options.partitionsPerTable(), host);
        this.store = new BackedUpStore(
                survey.offeredBy(new MirroringStore(
                        new SampledStore(new CapacityStore(routers.apply(published), capacity), engine), engine)),
                engine,
                options.archive(),
                opened::close);
        beginRecovery(
                nanoTime,
                new Upkeep(
                        scheduler,
                        hosted::ledReplicas,
                        new ExpirySweep(sets, () -> routers.apply(published), millis),
                        new StreamTrimming(sets, view::catalog, millis),
                        new ConversionSweep(sets),
                        new DraftRecovery(view, changes, sets, clock, nanoTime)));
        scheduler.repeat(
                "sharing used capacity",
                CapacitySharing.pause(options.capacity()),
                new CapacitySharing(identity.name(), view, client, capacity)::step);
        scheduler.repeat("adapting capacity", SELDOM, () -> {
            if (view.leads()) {
                capacity.adapt();
            }
        });
    }

    /**
     * Starts a node on this machine.
     *
     * @param directory where it keeps its data; made if there is none
     * @param join where processes of the cluster take requests. If this one is among the first three of them, or the
     *     first of fewer, it founds the cluster with these, who must be told the same
     * @throws StoreException FOREIGN_DATA if the directory is of another process or cluster, LOCKED
     *     if it is in use, CORRUPTION if it is damaged, UNAVAILABLE if the addresses cannot be had
     */
    public static NodeProcess start(
            NodeIdentity identity, Path directory, List<HostAndPort> join, NodeOptions options) {
        return assemble(
                identity, opened -> SystemEnvironment.open(identity, directory, options, opened), join, options);
    }

    /** Starts a node in the caller's environment. When the node closes, it stops the scheduler and closes only what it has opened. */
    public static NodeProcess start(
            NodeIdentity identity, NodeEnvironment environment, List<HostAndPort> join, NodeOptions options) {
        return assemble(identity, opened -> environment, join, options);
    }

    private static NodeProcess assemble(
            NodeIdentity identity,
            Function<OpenedParts, NodeEnvironment> environment,
            List<HostAndPort> join,
            NodeOptions options) {
        if (join.isEmpty()) {
            throw new IllegalArgumentException(
                    "name at least one node to join, or the node itself to found a cluster of one");
        }
        OpenedParts opened = new OpenedParts();
        try {
            return new NodeProcess(identity, environment.apply(opened), List.copyOf(join), options, opened);
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private static List<HostAndPort> founders(List<HostAndPort> join) {
        return join.subList(0, join.size() < FOUNDERS ? 1 : FOUNDERS);
    }

    private List<ReplicaLocation> contacts(List<HostAndPort> join) {
        return join.stream()
                .map(address -> new ReplicaLocation(address, address.equals(identity.address()) ? identity.zone() : ""))
                .toList();
    }

    private CallerContext callerContext(LongSupplier nanoTime) {
        return new CallerContext(
                new ReplicaLocation(identity.address(), identity.zone()),
                hosted,
                network,
                new CallerContext.Patience(REQUEST, SEARCH, nanoTime, scheduler));
    }

    /** Those beside this process who have the metadata. */
    private Supplier<List<HostAndPort>> others() {
        Supplier<List<ReplicaLocation>> members = sets.members(ClusterState.METADATA_SET_ID);
        return () -> members.get().stream()
                .map(ReplicaLocation::address)
                .filter(address -> !address.equals(identity.address()))
                .toList();
    }

    public CredentialsFeed credentials() {
        return credentials;
    }

    private void listen(NodeSurvey survey) {
        NodeSource source =
                new NodeSource(view, hosted, watch, damagedReplicas, capacity, survey::ownActivity, usage, credentials);
        MessageHandler aboutCluster = new ClusterHandler(source);
        MessageHandler aboutSets =
                new ReplicaSetHandler(hosted, identity.address(), network.messageBytes(), upgrade::admit);
        opened.add(network.listen(new NodeRequests(aboutCluster, aboutSets)));
        // While this process still answers, so that others learn who leads now.
        opened.add(hosted::handOver);
        opened.add(source::stop);
    }

    private void openMetadata(NodeDirectory directory, ReplicaKeeper keeper, List<HostAndPort> founders) {
        boolean known = directory.hasSet(ClusterState.METADATA_SET_ID);
        if (known || (founders.contains(identity.address()) && !isFounded(founders))) {
            if (!directory.hasJoined()) {
                admission.found();
            }
            keeper.open(
                    ClusterState.METADATA_SET_ID,
                    founders.stream().map(NodeIdentity::peer).toList());
        }
    }

    /** A founder whose data is lost must not found again what the others have: it may not even join under its old name. */
    private boolean isFounded(List<HostAndPort> founders) {
        for (HostAndPort founder : founders) {
            if (!founder.equals(identity.address())) {
                learnFrom(founder);
            }
        }
        return state().identity() != null;
    }

    /** If it is there already. */
    private void learnFrom(HostAndPort other) {
        try {
            view.learn(view.await(client.report(other, ClusterKnowledge.NOTHING, false)));
        } catch (StoreException silent) {
            System.getLogger(NodeProcess.class.getName())
                    .log(System.Logger.Level.DEBUG, "the node at " + other + " does not answer", silent);
        }
    }

    private void begin(Enrollment enrollment, ReplicaKeeper keeper) {
        Heartbeats heartbeats = new Heartbeats(identity.name(), view, client, others, watch, damagedReplicas);
        LeadershipBalance balance = new LeadershipBalance(identity, hosted, view, client, usage);
        opened.add(() -> {
            stopping = true;
            scheduler.stop();
        });
        scheduler.repeat("sending heartbeats", LIFE, heartbeats::give);
        scheduler.repeat("joining the cluster", OFTEN, () -> {
            if (enrollment.step() && upgrade.isAmongPeers()) {
                keeper.keep(state());
            }
        });
        scheduler.repeat("cluster maintenance", OFTEN, this::administer);
        scheduler.repeat("raising the feature level", OFTEN, upgrade::step);
        scheduler.repeat("handing over leadership", SELDOM, balance::step);
        scheduler.repeat("replica maintenance", TENDING, hosted::tend);
        scheduler.repeat("scrubbing", LIFE, scrubbing::step);
    }

    private void beginRecovery(LongSupplier nanoTime, Upkeep upkeep) {
        Timekeepers timekeepers = new Timekeepers(sets, nanoTime);
        LedgerRecovery recovery = new LedgerRecovery(sets, view::catalog, nanoTime);
        scheduler.repeat("keeping the ledger", TENDING, () -> {
            List<Replica> led = hosted.ledReplicas();
            if (view.hasPeerLevel()) {
                upkeep.beginIfNeeded(led);
                store.beginIfNeeded();
            }
            timekeepers.step(led);
            recovery.step(led);
        });
        ShareRecovery shares = new ShareRecovery(new Participants(sets, id -> state().isRetired(id)), nanoTime);
        scheduler.repeat("finishing transactions", TENDING, () -> shares.step(hosted.ledReplicas()));
    }

    private void administer() {
        boolean leads = view.leads() && view.hasPeerLevel();
        if (leads && !led) {
            watch.begin();
        }
        led = leads;
        for (int i = 0; leads && !stopping && i < MOST_ROUNDS; i++) {
            leads = administrator.round();
        }
    }

    /** All tables of the cluster. To close it is to close this. */
    public BackedUpStore store() {
        return store;
    }

    /** What the cluster consists of, as far as this process knows. */
    public ClusterState state() {
        return view.state();
    }

    /** All tables and where their partitions are, as far as this process knows. */
    public Catalog catalog() {
        return view.catalog();
    }

    /** Changes the catalog, for instance by a split. Returns when the replica sets have adopted the change. */
    public void changeCatalog(CatalogCommand change) {
        changes.make(change);
    }

    /** Changes nodes, replica sets or tasks. Returns when the metadata set has applied the change. */
    public void changeCluster(MetadataCommand change) {
        view.change(change);
    }

    /** Those that answer clients now, and say where they do so, as far as this process knows. */
    public List<ClusterNode> routers() {
        return state().nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.UP
                        && node.registration().roles().contains(Role.ROUTER)
                        && node.registration().clients() != null)
                .toList();
    }

    /** Where the process that leads the metadata set takes requests, as far as this one knows, or null. */
    public @Nullable HostAndPort leader() {
        return hosted.leader(ClusterState.METADATA_SET_ID);
    }

    /** The replica sets, as the router of this process reaches them. */
    public ReplicaSets replicaSets() {
        return sets;
    }

    /** The replica sets that this process leads. */
    public Set<Integer> ledSets() {
        return hosted.led();
    }

    /** How its replicas are, in the order of their sets. */
    public List<ReplicaStatus> replicas() {
        return hosted.statuses(damagedReplicas.causes());
    }

    /** What operators are told of this process in numbers. */
    public NodeFigures figures() {
        return new NodeFigures(view, hosted, damagedReplicas, scrubbing, administrator, network);
    }

    /** Whether this process takes part in a cluster that has been formed, and all its replicas know of a leader. */
    public boolean isReady() {
        return obstacle() == null;
    }

    /** Why this process is not ready; null if it is. */
    public @Nullable String obstacle() {
        ClusterState state = state();
        ClusterNode node = state.node(identity.name());
        ReplicaSetMembers metadata = state.set(ClusterState.METADATA_SET_ID);
        if (node == null || metadata == null) {
            return "the node has not joined a cluster yet; its log says why it cannot reach a node of --join, such as another key";
        } else if (node.state() != ClusterNode.State.UP) {
            return "the node is " + node.state().name().toLowerCase(Locale.ROOT);
        } else if (!view.hasPeerLevel()) {
            return ServedCatalog.OBSTACLE;
        }
        int needed = metadata.nodes().size() == 1 && PlacementPolicy.dataSets(state) == 0 ? 1 : 2;
        boolean forming = state.sets().stream().anyMatch(set -> set.state() == ReplicaSetMembers.State.CREATING);
        if (forming || state.sets().size() < needed) {
            return "the cluster is creating its replica sets";
        }
        return state.setsOf(node.id()).stream()
                .filter(set -> hosted.leader(set.id()) == null)
                .findFirst()
                .map(set -> "this node knows no leader of replica set " + set.id())
                .orElseGet(this::oldLock);
    }

    private @Nullable String oldLock() {
        return hosted.lockMillis().entrySet().stream()
                .filter(locked -> locked.getValue() > LONGEST_LOCK.toMillis())
                .findFirst()
                .map(locked -> "a transaction has locked items of replica set " + locked.getKey() + " for "
                        + TimeUnit.MILLISECONDS.toSeconds(locked.getValue()) + " s")
                .orElse(null);
    }

    /** Ends if the cluster refuses this node, for instance after its removal. The caller should then close it. */
    public Pending<StoreException> refusal() {
        return Pending.from(refusal);
    }

    /** Hands leadership over, takes no more requests, finishes those under way, and closes. */
    @Override
    public void close() {
        store.close();
    }
}
