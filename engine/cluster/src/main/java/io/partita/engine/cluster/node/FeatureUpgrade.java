package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import java.util.ArrayList;
import java.util.List;

/**
 * Allows transactions when every node that stores data knows their commands: a replica of release 0.1.0 stops at a
 * command that it does not know.
 */
final class TransactionPermission {
    private final ClusterView view;
    private final ClusterClient client;

    TransactionPermission(ClusterView view, ClusterClient client) {
        this.view = view;
        this.client = client;
    }

    /** @throws StoreException if a node does not answer; to be tried again */
    void step() {
        ClusterState state = view.state();
        boolean isFormed = state.set(ClusterState.METADATA_SET_ID) != null;
        if (!state.transactions() && isFormed && view.leads() && allKnow(state)) {
            view.change(new MetadataCommand.AllowTransactions());
        }
    }

    private boolean allKnow(ClusterState state) {
        List<Pending<Boolean>> answers = new ArrayList<>();
        for (ClusterNode node : state.nodes()) {
            if (node.state() != ClusterNode.State.LEFT && node.registration().stores()) {
                answers.add(client.knowsTransactions(
                        HostAndPort.parse(node.registration().messages())));
            }
        }
        return answers.stream().allMatch(view::await);
    }
}
