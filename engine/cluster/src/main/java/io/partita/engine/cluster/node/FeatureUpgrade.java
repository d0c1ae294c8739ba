package io.partita.engine.cluster.node;

import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps nodes of releases that are too old apart from this one, and raises the feature level when all nodes support a higher one. A replica would
 * stop at a command that it does not know, and a router could not read the items.
 *
 * <p>In a cluster below {@link FeatureLevel#OLDEST_PEER}, a node asks all others before it writes anything that their release might not know.
 * The leader of the metadata set raises the level once the open transactions of the ledger have ended.
 */
final class FeatureUpgrade {
    private final ClusterView view;
    private final ClusterClient client;
    private final NodeDirectory directory;
    private final HostedReplicas hosted;
    private final Consumer<StoreException> onRefused;
    private volatile boolean haveAllAnswered;

    /** @param onRefused gets the reason why this process has to leave its cluster alone */
    FeatureUpgrade(
            ClusterView view,
            ClusterClient client,
            NodeDirectory directory,
            HostedReplicas hosted,
            Consumer<StoreException> onRefused) {
        this.view = view;
        this.client = client;
        this.directory = directory;
        this.hosted = hosted;
        this.onRefused = onRefused;
    }

    /** Whether no node of the cluster is too old for the commands of this one. Safe for any number of threads. */
    boolean isAmongPeers() {
        return haveAllAnswered || view.hasPeerLevel();
    }

    /**
     * Checks a node that wants to register, which it does at each start. Safe for any number of threads.
     *
     * @throws StoreException RESOURCE_IN_USE if it is too old, on which every release stops; UNAVAILABLE if it does not answer
     */
    void admit(NodeRegistration node) {
        int level = await(node, ask(node));
        if (level < FeatureLevel.OLDEST_PEER) {
            throw tooOld(node, level);
        } else if (level < view.state().featureLevel()) {
            throw new StoreException(
                    ErrorCode.RESOURCE_IN_USE,
                    "Node " + node.id() + " supports feature level " + level + ", and the cluster has reached "
                            + view.state().featureLevel() + ". Start it with the release of the other nodes");
        }
    }

    /**
     * Does what has to be done next, if anything. For one thread.
     *
     * @throws StoreException if a node does not answer; to be tried again
     */
    void step() {
        ClusterState state = view.state();
        boolean isFormed = state.set(ClusterState.METADATA_SET_ID) != null;
        if (view.hasPeerLevel()) {
            directory.raiseVersion();
        }
        // Only users and mirrors need the current level, so a cluster without them can still go back.
        boolean hasMirrors = view.catalog().table(SystemTable.MIRRORS.tableName()) != null;
        int wanted = state.credentials().exist() || hasMirrors ? FeatureLevel.CURRENT : FeatureLevel.OLDEST_PEER;
        if (state.featureLevel() < wanted && isFormed && (view.leads() || !isAmongPeers())) {
            int level = Math.min(wanted, commonLevel(state));
            directory.raiseVersion();
            haveAllAnswered = true;
            if (level > state.featureLevel() && leadsEmptyLedger()) {
                view.change(new MetadataCommand.RaiseFeatureLevel(level));
            }
        }
    }

    private boolean leadsEmptyLedger() {
        return hosted.ledReplicas().stream()
                .anyMatch(replica -> replica.replicaSetId() == ClusterState.METADATA_SET_ID
                        && LedgerState.read(replica.store()).transactions() == 0);
    }

    private int commonLevel(ClusterState state) {
        Map<NodeRegistration, Pending<Integer>> answers = new LinkedHashMap<>();
        for (ClusterNode node : state.nodes()) {
            if (node.state() != ClusterNode.State.LEFT) {
                answers.put(node.registration(), ask(node.registration()));
            }
        }
        // A silent node must not hide one that is too old.
        answers.forEach((node, answer) -> {
            int level = view.await(answer.recover(silent -> FeatureLevel.CURRENT));
            if (level < FeatureLevel.OLDEST_PEER) {
                StoreException refusal = tooOld(node, level);
                onRefused.accept(refusal);
                throw refusal;
            }
        });
        return answers.entrySet().stream()
                .map(answer -> await(answer.getKey(), answer.getValue()))
                .reduce(FeatureLevel.CURRENT, Math::min);
    }

    private Pending<Integer> ask(NodeRegistration node) {
        return client.supportedLevel(HostAndPort.parse(node.messages()));
    }

    private int await(NodeRegistration node, Pending<Integer> answer) {
        try {
            return view.await(answer);
        } catch (StoreException silent) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "Node " + node.id() + " does not answer at " + node.messages() + ", so its release is unknown",
                    silent);
        }
    }

    private static StoreException tooOld(NodeRegistration node, int level) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                String.format(
                        Locale.ROOT,
                        "Node %s runs a release before %s (feature level %d), and another node runs a release after %2$s. Upgrade all nodes to %2$s first, or stop all nodes and start them with the new release",
                        node.id(),
                        OldestPeer.RELEASE,
                        level));
    }
}
