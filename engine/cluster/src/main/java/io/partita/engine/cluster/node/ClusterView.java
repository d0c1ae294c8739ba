package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.cluster.administration.Metadata;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.ClusterKnowledge;
import io.partita.engine.cluster.environment.NodeScheduler;
import io.partita.engine.cluster.replicaset.RemoteReplicaSet;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The catalog and the state of the cluster, as this process knows them: of its replica of the metadata set if it has one, else as
 * others have told it. Both only get later. Safe for any number of threads.
 */
final class ClusterView implements CatalogSource, Metadata {

    private static final int MOVES = 30;
    private static final Duration MOVING = Duration.ofMillis(5);

    /** Together as long as a leader may need to be elected, several times over. */
    private static final int ATTEMPTS = 200;

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final HostedReplicas hosted;
    private final ClusterReplicaSets sets;
    private final RemoteReplicaSet metadata;
    private final ClusterClient client;
    private final Supplier<List<HostAndPort>> others;
    private final Waiting waiting;
    private final CatalogLease lease;
    private final AtomicReference<ClusterKnowledge> told = new AtomicReference<>(ClusterKnowledge.NOTHING);
    private volatile boolean hasPeerLevel;

    /**
     * A view that knows nothing yet but what this process's replica knows.
     *
     * @param sets all replica sets
     * @param others the other processes that have a replica of it, or may know who has
     */
    ClusterView(
            HostedReplicas hosted,
            ClusterReplicaSets sets,
            ClusterClient client,
            Supplier<List<HostAndPort>> others,
            NodeScheduler scheduler,
            LongSupplier nanoTime) {
        this.hosted = hosted;
        this.sets = sets;
        this.metadata = sets.remote(ClusterState.METADATA_SET_ID);
        this.client = client;
        this.others = others;
        this.waiting = scheduler;
        this.lease = new CatalogLease(this, client, scheduler, nanoTime);
    }

    private @Nullable ConsensusGroup own() {
        HostedReplica group = hosted.group(ClusterState.METADATA_SET_ID);
        return group == null ? null : group.group();
    }

    /** Whether this process leads the metadata set. */
    boolean leads() {
        ConsensusGroup own = own();
        return own != null && own.isLeader();
    }

    ClusterKnowledge knowledge() {
        return new ClusterKnowledge(state(), catalog());
    }

    @Override
    public Catalog catalog() {
        ConsensusGroup own = own();
        Catalog elsewhere = told.get().catalog();
        if (own == null) {
            return elsewhere;
        }
        Catalog here = own.replica().catalog();
        if (here.version() > elsewhere.version()) {
            remember(own);
        }
        return here.version() >= elsewhere.version() ? here : elsewhere;
    }

    @Override
    public ClusterState state() {
        ConsensusGroup own = own();
        ClusterState elsewhere = told.get().state();
        if (own == null) {
            return elsewhere;
        }
        ClusterState here = own.replica().cluster();
        if (here.version() > elsewhere.version()) {
            remember(own);
        }
        return here.version() >= elsewhere.version() ? here : elsewhere;
    }

    /** The replica can leave this process at any moment, and the view must not go back then. */
    private void remember(ConsensusGroup own) {
        learn(new ClusterKnowledge(own.replica().cluster(), own.replica().catalog()));
    }

    /** Somebody else has told this process what it knows. */
    void learn(ClusterKnowledge knowledge) {
        told.updateAndGet(known -> known.with(knowledge));
    }

    /**
     * What the replica of this process knows, with every change that was made before the call.
     *
     * @throws StoreException UNAVAILABLE if there is none or it cannot know
     */
    ClusterKnowledge current() {
        ConsensusGroup own = own();
        if (own == null) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node has no replica of the metadata set");
        }
        own.readBarrier();
        remember(own);
        return knowledge();
    }

    @Override
    public Catalog refreshed() {
        catchUp();
        return catalog();
    }

    /** The state with every change that was made before the call. */
    ClusterState refreshedState() {
        catchUp();
        return state();
    }

    /** The state as soon as partitions can be placed; for a while it is waited for. */
    ClusterState formed() {
        for (int attempt = 1; ; attempt++) {
            ClusterState state = refreshedState();
            boolean takesPartitions =
                    state.sets().stream().anyMatch(set -> set.id() != ClusterState.METADATA_SET_ID && isActive(set))
                            || isSingle(state);
            if (takesPartitions || attempt == ATTEMPTS) {
                return state;
            }
            waiting.pause(PAUSE);
        }
    }

    /** Whether the cluster is known to have reached {@link FeatureLevel#OLDEST_PEER}. */
    boolean hasPeerLevel() {
        if (!hasPeerLevel && state().featureLevel() >= FeatureLevel.OLDEST_PEER) {
            hasPeerLevel = true;
        }
        return hasPeerLevel;
    }

    private static boolean isActive(ReplicaSetMembers set) {
        return set.state() == ReplicaSetMembers.State.ACTIVE;
    }

    /** Whether the cluster consists of a set of one member, which hosts everything. */
    private static boolean isSingle(ClusterState state) {
        ReplicaSetMembers set = state.set(ClusterState.METADATA_SET_ID);
        return set != null && isActive(set) && set.nodes().size() == 1;
    }

    @Override
    public void awaitPublished() {
        lease.awaitPublished();
    }

    @Override
    public void publish() {
        lease.publish();
    }

    @Override
    public boolean follow(int attempts) {
        if (attempts >= MOVES) {
            return false;
        }
        // The map may be changing at this moment: each attempt waits longer for the change to arrive.
        waiting.pause(MOVING.multipliedBy(attempts));
        catchUp();
        return true;
    }

    @Override
    public boolean awaitCommit(int attempts) {
        Duration pause = CatalogSource.commitPause(attempts);
        if (pause != null) {
            waiting.pause(pause);
        }
        return pause != null;
    }

    @Override
    public void change(Command change) {
        metadata.propose(List.of(change)).get(0).get();
    }

    /** While a leader is being elected, waits for it. */
    private void catchUp() {
        Runnable majorityCheck = metadata.majorityCheck();
        for (int attempt = 1; ; attempt++) {
            try {
                catchUpNow(majorityCheck);
                return;
            } catch (StoreException e) {
                boolean passes = e.code() == ErrorCode.UNAVAILABLE || e.code() == ErrorCode.UNKNOWN_OUTCOME;
                if (!passes || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            majorityCheck.run();
            waiting.pause(PAUSE);
        }
    }

    /** Makes one attempt to learn every change that was made before the call. */
    void catchUpOnce() {
        catchUpNow(() -> {});
    }

    private void catchUpNow(Runnable majorityCheck) {
        ConsensusGroup own = own();
        StoreException failure =
                new StoreException(ErrorCode.UNAVAILABLE, "This node knows no other node that knows the cluster");
        if (own != null) {
            try {
                own.readBarrier();
                remember(own);
                return;
            } catch (StoreException e) {
                // This replica may be one that does not belong to the set yet, or any more.
                failure = e;
            }
        }
        for (HostAndPort other : others.get()) {
            majorityCheck.run();
            try {
                learn(await(client.report(other, knowledge(), true)));
                return;
            } catch (StoreException e) {
                failure = own == null ? e : failure;
            }
        }
        throw failure;
    }

    /** What was asked for, or why it is not there. */
    <T extends @Nullable Object> T await(Pending<T> answer) {
        return waiting.await(answer);
    }

    @Override
    public DatabaseHome homeOf(String table) {
        Integer home = catalog().localities().ofSessions(table).orElse(null);
        ClusterNode leader = home == null ? null : leaderOf(home);
        List<Integer> ofTokens = state().tokenHomes().current();
        boolean takesClients = leader != null
                && leader.state() == ClusterNode.State.UP
                && leader.registration().roles().contains(NodeRegistration.Role.ROUTER)
                && leader.registration().clients() != null;
        return home == null
                ? DatabaseHome.NONE
                : new DatabaseHome(
                        takesClients ? leader.registration().clients() : "", ofTokens.indexOf(home), ofTokens.size());
    }

    /** The node that leads a replica set, as far as this one knows without asking. */
    @Nullable
    ClusterNode leaderOf(int replicaSetId) {
        ClusterState state = state();
        String address = state.set(replicaSetId) == null
                ? ""
                : String.valueOf(sets.remote(replicaSetId).knownLeader());
        for (ClusterNode node : state.nodes()) {
            if (node.state() != ClusterNode.State.LEFT
                    && node.registration().messages().equals(address)) {
                return node;
            }
        }
        return null;
    }
}
