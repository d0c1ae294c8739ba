package io.partita.engine.cluster.node;

import io.partita.engine.cluster.environment.NodeScheduler;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.routing.draft.DraftRecovery;
import io.partita.engine.partitions.upkeep.ConversionSweep;
import io.partita.engine.partitions.upkeep.ExpirySweep;
import io.partita.engine.partitions.upkeep.StreamTrimming;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Deletes expired items, converts older ones, trims streams and ends abandoned drafts in the replicas that a node leads. A node that has no such work runs no loop for it. */
final class Upkeep {
    /** The most steps of the sweep without a pause, after which the node looks again which replicas it leads. */
    private static final int MOST_STEPS = 100;

    private final NodeScheduler scheduler;
    private final Supplier<List<Replica>> led;
    private final ExpirySweep sweep;
    private final StreamTrimming trimming;
    private final ConversionSweep conversions;
    private final DraftRecovery drafts;
    private boolean isBegun;
    private boolean watchesDrafts;

    /** By replica set, the version of its catalog at the last look. Only a change of it can bring work. */
    private final Map<Integer, Long> looked = new HashMap<>();

    Upkeep(
            NodeScheduler scheduler,
            Supplier<List<Replica>> led,
            ExpirySweep sweep,
            StreamTrimming trimming,
            ConversionSweep conversions,
            DraftRecovery drafts) {
        this.drafts = drafts;
        this.conversions = conversions;
        this.scheduler = scheduler;
        this.led = led;
        this.sweep = sweep;
        this.trimming = trimming;
    }

    /** Starts the loops when one of these replicas first has work for them. For one thread. */
    void beginIfNeeded(List<Replica> replicas) {
        if (!watchesDrafts && leadsDrafts(replicas)) {
            watchesDrafts = true;
            scheduler.repeat("finishing drafts", DraftRecovery.PAUSE, () -> {
                for (boolean goesOn = true; goesOn && leadsDrafts(led.get()); ) {
                    goesOn = Duration.ZERO.equals(drafts.step());
                }
            });
        }
        if (!isBegun
                && replicas.stream()
                        .filter(this::hasChanged)
                        .anyMatch(replica -> ExpirySweep.concerns(replica)
                                || StreamTrimming.concerns(replica)
                                || replica.catalog().hasConversions())) {
            isBegun = true;
            scheduler.repeat("sweeping items", ExpirySweep.PAUSE, () -> {
                sweep(ExpirySweep::concerns, sweep::step);
                sweep(ConversionSweep::concerns, conversions::step);
            });
            scheduler.repeat(
                    "trimming streams", StreamTrimming.PAUSE, () -> led.get().forEach(trimming::step));
        }
    }

    private static boolean leadsDrafts(List<Replica> replicas) {
        return replicas.stream()
                .anyMatch(replica -> replica.replicaSetId() == ClusterState.METADATA_SET_ID
                        && DraftRecovery.concerns(replica.catalog()));
    }

    private boolean hasChanged(Replica replica) {
        long version = replica.catalog().version();
        return !Objects.equals(looked.put(replica.replicaSetId(), version), version);
    }

    private void sweep(Predicate<Replica> hasWork, Predicate<Replica> step) {
        List<Replica> busy = led.get().stream().filter(hasWork).toList();
        for (int i = 0; !busy.isEmpty() && i < MOST_STEPS; i++) {
            busy = busy.stream().filter(step).toList();
        }
    }
}
