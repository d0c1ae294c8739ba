package io.partita.engine.partitions.partition.membership;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.metadata.ClusterIdentity;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ClusterStateEncoding;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedCluster;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.List;

/** Stages changes of nodes and replica sets; {@link TaskWriter} those of tasks. Only set 0 keeps them. */
public final class ClusterWriter {
    private static final int MAX_NODES = 1_000;
    private static final int MAX_SETS = 10_000;

    private final int replicaSetId;
    private final StagedCluster cluster;
    private final StagedCatalog catalog;
    private final StagedWrites writes;

    public ClusterWriter(int replicaSetId, StagedCluster cluster, StagedCatalog catalog, StagedWrites writes) {
        this.replicaSetId = replicaSetId;
        this.cluster = cluster;
        this.catalog = catalog;
        this.writes = writes;
    }

    public Result stage(MetadataCommand command) {
        if (replicaSetId != 0) {
            throw ClusterRefusals.wrongSet(replicaSetId);
        }
        ClusterState before = cluster.staged();
        ClusterState next = next(before, command);
        if (next != before) {
            ClusterStateEncoding.write(writes.batch(), before, next);
            cluster.stage(next);
        }
        return Result.Done.DONE;
    }

    private ClusterState next(ClusterState state, MetadataCommand command) {
        if (command instanceof MetadataCommand.FoundCluster found) {
            return found(state, found.identity());
        } else if (command instanceof MetadataCommand.RegisterNode register) {
            return register(state, register);
        } else if (command instanceof MetadataCommand.ChangeNode change) {
            return changeNode(state, change);
        } else if (command instanceof MetadataCommand.CreateSet create) {
            return createSet(state, create);
        } else if (command instanceof MetadataCommand.ChangeSet change) {
            return changeSet(state, change);
        } else if (command instanceof MetadataCommand.RaiseFeatureLevel raise) {
            return state.featureLevel() >= raise.level() ? state : state.withFeatureLevel(raise.level());
        } else if (command instanceof MetadataCommand.ChangeTokenHomes change) {
            boolean isNext = state.tokenHomes().precedes(change.homes())
                    && change.homes().current().stream().noneMatch(state::isRetired);
            return isNext ? state.withTokenHomes(change.homes()) : state;
        } else if (command instanceof MetadataCommand.StoreCredentials store) {
            return store(state, store.credentials());
        }
        return TaskWriter.next(state, command);
    }

    private static ClusterState store(ClusterState state, SealedCredentials next) {
        if (next.equals(state.credentials())) {
            return state;
        }
        ClusterRefusals.checkVersion(
                "record of credentials", state.credentials().version(), next.version() - 1);
        return state.withCredentials(next);
    }

    private static ClusterState found(ClusterState state, ClusterIdentity identity) {
        ClusterIdentity known = state.identity();
        if (known == null) {
            return state.withIdentity(identity);
        } else if (!known.equals(identity)) {
            throw ClusterRefusals.otherCluster(identity.toString(), known);
        }
        return state;
    }

    private static ClusterState register(ClusterState state, MetadataCommand.RegisterNode register) {
        NodeRegistration registration = register.registration();
        ClusterIdentity identity = state.identity();
        if (identity == null) {
            throw ClusterRefusals.notFounded();
        } else if (!identity.id().equals(register.cluster())) {
            throw ClusterRefusals.otherCluster(register.cluster(), identity);
        }
        checkAddresses(state, registration);
        ClusterNode known = state.node(registration.id());
        if (known == null) {
            ClusterRefusals.checkLimit(state.nodes().size(), MAX_NODES, "nodes");
            return state.withNode(registration, ClusterNode.State.JOINING, register.incarnation());
        } else if (!known.registration().directory().equals(registration.directory())) {
            throw ClusterRefusals.nameTaken(known);
        } else if (known.state() == ClusterNode.State.LEFT) {
            throw ClusterRefusals.left(known);
        } else if (known.incarnation() == register.incarnation()
                && known.registration().equals(registration)) {
            return state;
        } else if (known.incarnation() >= register.incarnation()) {
            throw ClusterRefusals.olderProcess(known);
        }
        return state.withNode(registration, known.state(), register.incarnation());
    }

    private static void checkAddresses(ClusterState state, NodeRegistration registration) {
        for (ClusterNode other : state.nodes()) {
            NodeRegistration taken = other.registration();
            List<String> addresses = List.of(taken.messages(), taken.consensus());
            if (!other.id().equals(registration.id()) && other.state() != ClusterNode.State.LEFT) {
                if (addresses.contains(registration.messages())) {
                    throw ClusterRefusals.addressTaken(registration.messages(), other);
                } else if (addresses.contains(registration.consensus())) {
                    throw ClusterRefusals.addressTaken(registration.consensus(), other);
                }
            }
        }
    }

    private static ClusterState changeNode(ClusterState state, MetadataCommand.ChangeNode change) {
        ClusterNode node = state.node(change.node());
        if (node == null) {
            throw ClusterRefusals.noNode(change.node());
        } else if (node.state() == change.state()) {
            return state;
        }
        ClusterRefusals.checkVersion("node " + node.id(), node.version(), change.version());
        List<Integer> member =
                state.setsOf(node.id()).stream().map(ReplicaSetMembers::id).toList();
        if (node.state() == ClusterNode.State.LEFT) {
            throw ClusterRefusals.left(node);
        } else if (change.state() == ClusterNode.State.LEFT && !member.isEmpty()) {
            throw ClusterRefusals.stillMember(node, member);
        }
        return state.withNode(node.registration(), change.state(), node.incarnation());
    }

    private static ClusterState createSet(ClusterState state, MetadataCommand.CreateSet create) {
        ReplicaSetMembers known = state.set(create.replicaSetId());
        if (known != null && known.nodes().equals(create.nodes())) {
            return state;
        } else if (create.replicaSetId() != state.nextReplicaSetId()) {
            throw ClusterRefusals.otherId("replica set", create.replicaSetId(), state.nextReplicaSetId());
        }
        ClusterRefusals.checkLimit(state.sets().size(), MAX_SETS, "replica sets");
        create.nodes().forEach(node -> checkCanBeMember(state, node));
        return state.withSet(create.replicaSetId(), create.nodes(), ReplicaSetMembers.State.CREATING);
    }

    private ClusterState changeSet(ClusterState state, MetadataCommand.ChangeSet change) {
        ReplicaSetMembers known = state.set(change.replicaSetId());
        if (known == null) {
            throw ClusterRefusals.noSet(change.replicaSetId());
        } else if (known.nodes().equals(change.nodes()) && known.state() == change.state()) {
            return state;
        }
        ClusterRefusals.checkVersion("replica set " + known.id(), known.version(), change.version());
        if (known.state() == ReplicaSetMembers.State.RETIRED) {
            throw ClusterRefusals.retired(known.id());
        } else if (change.state() == ReplicaSetMembers.State.RETIRED) {
            checkHostsNothing(known.id());
            if (state.tokenHomes().needs(known.id())) {
                throw new StoreException(
                        ErrorCode.RESOURCE_IN_USE, "Replica set " + known.id() + " still keeps the tokens of requests");
            }
        }
        for (String node : change.nodes()) {
            if (!known.nodes().contains(node)) {
                checkCanBeMember(state, node);
            }
        }
        return state.withSet(known.id(), change.nodes(), change.state());
    }

    private void checkHostsNothing(int ended) {
        int partitions =
                PlacementPolicy.partitionsByReplicaSet(catalog.staged()).getOrDefault(ended, 0);
        if (ended == 0 || partitions > 0) {
            throw ClusterRefusals.inUse(ended, partitions);
        }
    }

    private static void checkCanBeMember(ClusterState state, String id) {
        ClusterNode node = state.node(id);
        if (node == null) {
            throw ClusterRefusals.noNode(id);
        } else if (node.state() == ClusterNode.State.LEFT) {
            throw ClusterRefusals.left(node);
        } else if (!node.registration().stores()) {
            throw ClusterRefusals.storesNothing(node);
        }
    }
}
