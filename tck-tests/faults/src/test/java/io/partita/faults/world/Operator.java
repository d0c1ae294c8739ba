package io.partita.faults.world;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.Work;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.List;

/** Removes a node from the cluster while clients use it. */
final class Operator {
    private final WorldCluster cluster;

    Operator(WorldCluster cluster) {
        this.cluster = cluster;
    }

    void removeNode() {
        Scheduler scheduler = cluster.network().scheduler();
        scheduler.pause(Duration.ofMillis(scheduler.random().nextInt(2_000)));
        try {
            scheduler.note(new Asking<>(cluster, cluster.anySite(), this::decommission).answer());
        } catch (StoreException e) {
            scheduler.note("removal of a node: " + e.code());
        }
    }

    private String decommission(NodeProcess through) {
        ClusterState state = through.state();
        List<ClusterNode> up = state.nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.UP)
                .toList();
        List<ClusterNode> spare = up.stream()
                .filter(node -> up.stream().anyMatch(other -> canReplace(other, node)))
                .toList();
        if (spare.isEmpty() || state.tasks().stream().anyMatch(task -> task.work() instanceof Work.DecommissionNode)) {
            return "the cluster can spare no node";
        }
        String name = spare.get(cluster.network().scheduler().random().nextInt(spare.size()))
                .id();
        through.changeCluster(new MetadataCommand.AddTask(state.nextTask(), new Work.DecommissionNode(name)));
        return "removal of " + name;
    }

    private static boolean canReplace(ClusterNode other, ClusterNode node) {
        return !other.equals(node) && other.zone().equals(node.zone());
    }
}
