package io.partita.engine.partitions.transaction;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.Share;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Finishes and forgets the shares that their coordinators have left. Several nodes may do the same step at once. For one thread. */
public final class ShareRecovery {

    private final Participants participants;
    private final TransactionAges ages;

    public ShareRecovery(Participants participants, LongSupplier nanoClock) {
        this.participants = participants;
        this.ages = new TransactionAges(nanoClock);
    }

    /**
     * Ends the shares that have waited for longer than their patience. To be called about once a second.
     *
     * @param led the replicas of the sets that this node leads
     * @throws StoreException if a replica set cannot be asked; the shares of other transactions are ended all the same
     */
    public void step(List<Replica> led) {
        ages.observe(led.stream()
                .flatMap(replica -> replica.shares().all().stream())
                .map(Share::id)
                .collect(Collectors.toSet()));
        // One wait for sets that do not answer is enough for a step.
        Set<List<Integer>> silent = new HashSet<>();
        StoreException failure = null;
        for (Replica replica : led) {
            for (Share share : replica.shares().all()) {
                if (ages.of(share.id()).toSeconds() >= share.plan().patienceSeconds()
                        && !silent.contains(share.plan().participants())) {
                    try {
                        participants.end(replica.replicaSetId(), share);
                    } catch (StoreException unreachable) {
                        silent.add(share.plan().participants());
                        failure = unreachable;
                    }
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
