package io.partita.engine.cluster.node;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.disk.StoppedReplica;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the data directory of a node that is not running. */
public record StoppedNode(Path directory) {
    public boolean hasJoinedCluster() {
        return Files.exists(NodeDirectory.clusterFile(directory));
    }

    /** Returns the ports between nodes, by node id. After a crash, recently registered nodes may be missing. */
    public Map<String, Integer> knownPorts() {
        ClusterState state = StoppedReplica.clusterState(NodeDirectory.set(directory, ClusterState.METADATA_SET_ID));
        return state.nodes().stream()
                .map(ClusterNode::registration)
                .collect(Collectors.toMap(
                        node -> node.id(),
                        node -> HostAndPort.parse(node.messages()).port()));
    }
}
