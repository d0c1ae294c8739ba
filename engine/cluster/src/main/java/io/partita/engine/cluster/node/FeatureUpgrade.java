package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Raises the feature level of the cluster when all nodes support a higher one. A replica would stop at a command that it
 * does not know, and a router could not read the items.
 */
final class FeatureUpgrade {
    private final ClusterView view;
    private final ClusterClient client;
    private final NodeDirectory directory;

    FeatureUpgrade(ClusterView view, ClusterClient client, NodeDirectory directory) {
        this.directory = directory;
        this.view = view;
        this.client = client;
    }

    /** @throws StoreException if a node does not answer; to be tried again */
    void step() {
        ClusterState state = view.state();
        directory.follow(state.featureLevel());
        boolean isFormed = state.set(ClusterState.METADATA_SET_ID) != null;
        if (state.featureLevel() < FeatureLevel.CURRENT && isFormed && view.leads()) {
            int level = commonLevel(state);
            if (level > state.featureLevel()) {
                view.change(new MetadataCommand.RaiseFeatureLevel(level));
            }
        }
    }

    private int commonLevel(ClusterState state) {
        List<Pending<Integer>> answers = new ArrayList<>();
        for (ClusterNode node : state.nodes()) {
            if (node.state() != ClusterNode.State.LEFT) {
                answers.add(client.supportedLevel(
                        HostAndPort.parse(node.registration().messages())));
            }
        }
        return answers.stream().map(view::await).reduce(FeatureLevel.CURRENT, Math::min);
    }
}
