package io.partita.engine.partitions.command;

import io.partita.engine.partitions.metadata.ClusterIdentity;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.metadata.Work;
import java.util.List;

/**
 * A change of the nodes, sets and tasks of the cluster; only the metadata set takes it. Each may be repeated: a change
 * that has been made already has no effect. A command that relies on an older state is refused with RESOURCE_IN_USE,
 * so two leaders cannot undo each other's work.
 */
public sealed interface MetadataCommand extends Command {

    /** Makes this the metadata of a cluster. Refused if it is that of another one. */
    record FoundCluster(ClusterIdentity identity) implements MetadataCommand {}

    /**
     * Makes a node known that joins, or what has changed of one that starts again. Refused if its name or one of its addresses
     * is another's, if it is of another cluster, if it has left, or if a later process of it has registered.
     *
     * @param cluster the id of the cluster that it is of
     * @param incarnation a higher one each time that the process starts
     */
    record RegisterNode(String cluster, NodeRegistration registration, long incarnation) implements MetadataCommand {}

    /**
     * Says whether a node takes part.
     *
     * @param version of the node, as it was seen
     */
    record ChangeNode(String node, ClusterNode.State state, long version) implements MetadataCommand {}

    /**
     * Makes a replica set, which is CREATING.
     *
     * @param replicaSetId the next id, as it was seen
     */
    record CreateSet(int replicaSetId, List<String> nodes) implements MetadataCommand {
        public CreateSet {
            nodes = List.copyOf(nodes);
            ReplicaSetMembers.checkMembers(nodes);
        }
    }

    /**
     * Says who belongs to a replica set, and what it is good for. A set that hosts partitions cannot be ended.
     *
     * @param version of the set, as it was seen
     */
    record ChangeSet(int replicaSetId, List<String> nodes, ReplicaSetMembers.State state, long version)
            implements MetadataCommand {
        public ChangeSet {
            nodes = List.copyOf(nodes);
            ReplicaSetMembers.checkMembers(nodes);
        }
    }

    /**
     * Adds a task, unless there is one that does the same.
     *
     * @param id the next id, as it was seen
     */
    record AddTask(long id, Work work) implements MetadataCommand {}

    /**
     * Says how far a task is.
     *
     * @param version of the task, as it was seen
     */
    record AdvanceTask(long id, int step, String note, long version) implements MetadataCommand {
        public AdvanceTask {
            Task.checkProgress(step, note);
        }
    }

    /**
     * Removes a task, because it is done or given up.
     *
     * @param version of the task, as it was seen
     */
    record FinishTask(long id, long version) implements MetadataCommand {}

    /** Raises the feature level of the cluster. Every node must have reported that it supports the level. */
    record RaiseFeatureLevel(int level) implements MetadataCommand {}

    /** Changes the homes of tokens. Nothing happens unless they are the next step after the current ones. */
    record ChangeTokenHomes(TokenHomes homes) implements MetadataCommand {}

    /** Replaces the version of the credentials before this one. */
    record StoreCredentials(SealedCredentials credentials) implements MetadataCommand {}
}
