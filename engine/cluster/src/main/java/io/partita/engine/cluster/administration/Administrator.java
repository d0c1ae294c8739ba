package io.partita.engine.cluster.administration;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Work;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The maintenance that the leader of the metadata set does, in rounds. It creates replica sets, replaces lost nodes,
 * splits large partitions, does the steps of tasks, gives every set the table copies that it needs, and balances
 * partitions between sets.
 *
 * <p>It remembers nothing between rounds that the next leader would miss: only that a set had the current copies, and
 * the last loads of partitions. For one thread.
 */
public final class Administrator {
    private static final int ROUNDS_BETWEEN = 50;

    /** To ask for the load of partitions is work for those that host them. */
    private static final int ROUNDS_BETWEEN_LOOKS = 5;

    private final Metadata metadata;
    private final WorkDone done = new WorkDone();
    private final Adoption adoption;
    private final Repair repair;
    private final ReplicaSetFormation formation;
    private final ReplicaSetCompletion completion;
    private final ReplicaSetRetirement retirement;
    private final TokenSpreading tokens;
    private final Rebalance rebalance;
    private final Colocation colocation;
    private final PartitionSplitting splitting;
    private final TaskRunner tasks;
    private final Consumer<StoreException> onFailure;
    private final Map<Integer, Agreement> agreements = new HashMap<>();
    private long round;

    /** In which round a set had what a version of the catalog says. */
    private record Agreement(long version, long round) {}

    /**
     * An administrator.
     *
     * @param sets all replica sets
     * @param groups changes the members of a replica set
     * @param watch knows which nodes are lost
     * @param splits which partitions are split
     * @param onFailure gets the failures of a round; the next round tries again
     */
    public Administrator(
            Metadata metadata,
            ReplicaSets sets,
            GroupMembership groups,
            HeartbeatWatch watch,
            SplitPolicy splits,
            Saturation saturation,
            Consumer<StoreException> onFailure) {
        this.metadata = metadata;
        this.adoption = new Adoption(sets);
        this.repair = new Repair(metadata, watch);
        this.formation = new ReplicaSetFormation(metadata, sets);
        KnownLoads loads = new KnownLoads(watch::nanoTime);
        this.colocation = new Colocation(metadata, loads, splits, saturation);
        this.rebalance = new Rebalance(metadata, loads);
        this.splitting = new PartitionSplitting(
                sets,
                splits,
                split -> {
                    metadata.change(split);
                    done.count(split.getClass().getSimpleName());
                },
                loads::found);
        this.completion = new ReplicaSetCompletion(metadata, groups);
        this.retirement = new ReplicaSetRetirement(metadata, sets, watch);
        this.tokens = new TokenSpreading(metadata, sets, watch::nanoTime, retirement::surplus);
        this.tasks = new TaskRunner(
                metadata,
                done,
                Map.of(
                        Work.CreateSet.class, formation,
                        Work.CompleteSet.class, completion,
                        Work.ReplaceMember.class, new ReplicaReplacement(metadata, groups),
                        Work.RebuildMember.class, new ReplicaRebuilding(metadata, groups, watch),
                        Work.DecommissionNode.class, new NodeRemoval(metadata),
                        Work.RetireSet.class, retirement,
                        Work.MovePartition.class, new PartitionMove(metadata)));
        this.onFailure = onFailure;
    }

    /** What has come to its end in rounds of this one. */
    public WorkDone done() {
        return done;
    }

    /** Does what can be done now; returns whether anything was done, because more may follow at once. */
    public boolean round() {
        boolean done = false;
        round++;
        while (attempt(formation::grow)) {
            done = true;
        }
        done |= attempt(completion::begin);
        done |= attempt(repair::begin);
        done |= attempt(repair::rebuild);
        done |= attempt(tokens::step);
        done |= attempt(retirement::begin);
        done |= attempt(colocation::gather);
        done |= attempt(colocation::shareSets);
        done |= attempt(rebalance::begin);
        if (round % ROUNDS_BETWEEN_LOOKS == 0) {
            done |= attempt(() -> splitting.round(metadata.catalog()));
            done |= attempt(colocation::relieve);
        }
        done |= attempt(tasks::round);
        for (ReplicaSetMembers set : metadata.state().sets()) {
            boolean hosts =
                    set.state() == ReplicaSetMembers.State.ACTIVE || set.state() == ReplicaSetMembers.State.RETIRING;
            if (hosts && set.id() != 0) {
                done |= attempt(() -> reconcile(set.id()));
            }
        }
        return done;
    }

    /** To ask a set is to write into its log, so it is asked again soon only if the catalog has changed. */
    private boolean reconcile(int replicaSetId) {
        Catalog catalog = metadata.catalog();
        Agreement agreed = agreements.get(replicaSetId);
        if (agreed != null && agreed.version() == catalog.version() && round - agreed.round() < ROUNDS_BETWEEN) {
            return false;
        }
        agreements.remove(replicaSetId);
        boolean differed = adoption.reconcile(replicaSetId, catalog);
        if (!differed) {
            agreements.put(replicaSetId, new Agreement(catalog.version(), round));
        }
        return differed;
    }

    private boolean attempt(BooleanSupplier work) {
        try {
            return work.getAsBoolean();
        } catch (StoreException e) {
            onFailure.accept(e);
            return false;
        }
    }
}
