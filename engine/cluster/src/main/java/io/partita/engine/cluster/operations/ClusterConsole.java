package io.partita.engine.cluster.operations;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.ClusterKnowledge;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.cluster.replicaset.CallerContext;
import io.partita.engine.cluster.replicaset.HostedReplicaSets;
import io.partita.engine.cluster.replicaset.RemoteReplicaSet;
import io.partita.engine.cluster.replicaset.ReplicaLocation;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.messaging.ClusterSecret;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.messaging.SocketMessenger;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.metadata.Work;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A look at a cluster by somebody who is none of its nodes, and what may be asked of it. Every failure is a
 * {@link StoreException}. For one thread at a time.
 */
public final class ClusterConsole implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration SEARCH = Duration.ofSeconds(10);
    private static final Duration ELECTION = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final List<HostAndPort> contacts;
    private final SocketMessenger messenger;
    private final ClusterClient client;
    private final ReplicaSet metadata;
    private final LongSupplier nanoTime;
    private final ClusterSecret secret;
    private ClusterKnowledge known = ClusterKnowledge.NOTHING;

    private ClusterConsole(List<HostAndPort> contacts, MessagingOptions options, LongSupplier nanoTime) {
        this.contacts = List.copyOf(contacts);
        this.nanoTime = nanoTime;
        this.secret = options.secret();
        this.messenger = SocketMessenger.start(options, nanoTime);
        this.client = new ClusterClient(messenger, "", PATIENCE);
        // Somebody who takes no requests has no address; this one is nobody's.
        ReplicaLocation unreachable = new ReplicaLocation(new HostAndPort("0.0.0.0", 1), "");
        CallerContext caller = new CallerContext(
                unreachable,
                HostedReplicaSets.NONE,
                messenger,
                new CallerContext.Patience(PATIENCE, SEARCH, nanoTime, Waiting.THREAD));
        this.metadata = new RemoteReplicaSet(
                ClusterState.METADATA_SET_ID,
                () -> metadataMembers().stream()
                        .map(address -> new ReplicaLocation(address, ""))
                        .toList(),
                caller);
    }

    /**
     * Looks at a cluster; nobody is asked yet.
     *
     * @param contacts where some of its processes take requests
     * @param nanoTime a clock that only runs forward
     */
    public static ClusterConsole of(List<HostAndPort> contacts, MessagingOptions options, LongSupplier nanoTime) {
        return new ClusterConsole(contacts, options, nanoTime);
    }

    /** Those who have the metadata, as far as is known. */
    private List<HostAndPort> metadataMembers() {
        ReplicaSetMembers set = known.state().set(ClusterState.METADATA_SET_ID);
        if (set == null) {
            return contacts;
        }
        List<HostAndPort> members = new ArrayList<>();
        for (String id : set.nodes()) {
            ClusterNode node = known.state().node(id);
            if (node != null) {
                members.add(address(node));
            }
        }
        return members;
    }

    private static HostAndPort address(ClusterNode node) {
        return HostAndPort.parse(node.registration().messages());
    }

    /**
     * Nodes, replica sets, tasks and tables as they are now.
     *
     * @throws StoreException UNAVAILABLE if nobody can say
     */
    public ClusterKnowledge look() {
        long begun = nanoTime.getAsLong();
        while (true) {
            try {
                ClusterKnowledge knowledge = lookOnce();
                boolean unused = followsDemand();
                return knowledge;
            } catch (StoreException failure) {
                // A cluster that is known may be electing a leader, which takes several rounds on slow machines.
                boolean mayPass = failure.code() == ErrorCode.UNAVAILABLE
                        && !known.state().nodes().isEmpty();
                if (!(followsDemand() || mayPass) || nanoTime.getAsLong() - begun > SEARCH.toNanos()) {
                    throw failure;
                }
            }
            Waiting.THREAD.pause(PAUSE);
        }
    }

    /** Once a node has demanded the secret, all nodes get its proof. Returns whether that begins now. */
    private boolean followsDemand() {
        boolean begins = secret.exists() && secret.wasDemanded() && !secret.isRequired();
        if (begins) {
            secret.require();
        }
        return begins;
    }

    private ClusterKnowledge lookOnce() {
        StoreException failure = new StoreException(ErrorCode.UNAVAILABLE, "Name at least one node of the cluster");
        Set<HostAndPort> asked = new LinkedHashSet<>(contacts);
        for (HostAndPort contact : contacts) {
            try {
                known = known.with(client.report(contact, known, false).get());
                asked.addAll(metadataMembers());
            } catch (StoreException e) {
                failure = e;
            }
        }
        for (HostAndPort address : asked) {
            try {
                known = known.with(client.report(address, known, true).get());
                return known;
            } catch (StoreException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /** How the replicas of all nodes are, by the ids of the nodes; nodes that do not answer are left out. */
    public Map<String, List<ReplicaStatus>> replicas() {
        Map<String, Pending<List<ReplicaStatus>>> answers = new LinkedHashMap<>();
        for (ClusterNode node : known.state().nodes()) {
            if (node.state() != ClusterNode.State.LEFT) {
                answers.put(node.id(), client.replicas(address(node)));
            }
        }
        Map<String, List<ReplicaStatus>> replicas = new LinkedHashMap<>();
        answers.forEach((node, answer) -> {
            try {
                replicas.put(node, answer.get());
            } catch (StoreException silent) {
                replicas.remove(node);
            }
        });
        return replicas;
    }

    /**
     * Has a node give up what it leads, so that it can be stopped without anybody noticing, or end that.
     *
     * @param drained false to have it lead again
     * @throws StoreException RESOURCE_NOT_FOUND if there is no such node, RESOURCE_IN_USE if it is being taken out or has left
     */
    public void drain(String node, boolean drained) {
        ClusterState state = look().state();
        ClusterNode found = node(state, node);
        if (state.taskOf(new Work.DecommissionNode(node)) != null) {
            throw new StoreException(ErrorCode.RESOURCE_IN_USE, "Node " + node + " is being removed from the cluster");
        }
        ClusterNode.State wanted = drained ? ClusterNode.State.DRAINING : ClusterNode.State.UP;
        change(new MetadataCommand.ChangeNode(node, wanted, found.version()));
    }

    /**
     * Has others take the place of a node in all its replica sets, after which it has left for good. That goes on when this
     * has returned.
     *
     * @throws StoreException RESOURCE_NOT_FOUND if there is no such node, UNAVAILABLE if nobody can take its place; nothing has changed then
     */
    public void decommission(String node) {
        ClusterState state = look().state();
        ClusterNode found = node(state, node);
        if (found.state() == ClusterNode.State.LEFT) {
            throw new StoreException(ErrorCode.RESOURCE_IN_USE, "Node " + node + " has left the cluster already");
        }
        for (ReplicaSetMembers set : state.setsOf(node)) {
            PlacementPolicy.replacement(state, set, node);
        }
        Work work = new Work.DecommissionNode(node);
        if (state.taskOf(work) == null) {
            change(new MetadataCommand.AddTask(state.nextTask(), work));
        }
    }

    /**
     * Replaces the credentials of the version before.
     *
     * @throws StoreException RESOURCE_IN_USE if another change came first
     */
    public void store(SealedCredentials credentials) {
        change(new MetadataCommand.StoreCredentials(credentials));
    }

    /** Asks all nodes what {@link ClusterClient#credentials} does, and returns the refusals by node. A node gets some time for an election. */
    public Map<String, StoreException> present(SealedCredentials proposed) {

        long begun = nanoTime.getAsLong();
        Map<String, StoreException> refusals = present(proposed, known.state().nodes());
        while (!refusals.isEmpty() && nanoTime.getAsLong() - begun < ELECTION.toNanos()) {
            Waiting.THREAD.pause(PAUSE);
            refusals = present(
                    proposed,
                    refusals.keySet().stream().map(known.state()::node).toList());
        }
        return refusals;
    }

    private Map<String, StoreException> present(SealedCredentials proposed, Collection<ClusterNode> nodes) {
        Map<String, Pending<byte[]>> answers = new LinkedHashMap<>();
        nodes.stream()
                .filter(node -> node.state() != ClusterNode.State.LEFT)
                .forEach(node -> answers.put(node.id(), client.credentials(address(node), proposed)));
        Map<String, StoreException> refusals = new LinkedHashMap<>();
        answers.forEach((node, answer) -> {
            try {
                answer.get();
            } catch (StoreException refusal) {
                refusals.put(node, refusal);
            }
        });
        return refusals;
    }

    private static ClusterNode node(ClusterState state, String id) {
        ClusterNode node = state.node(id);
        if (node == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "The cluster has no node " + id + "; there are "
                            + String.join(
                                    ", ",
                                    state.nodes().stream().map(ClusterNode::id).toList()));
        }
        return node;
    }

    private void change(MetadataCommand command) {
        metadata.propose(List.of(command)).get(0).get();
    }

    @Override
    public void close() {
        messenger.close();
    }
}
