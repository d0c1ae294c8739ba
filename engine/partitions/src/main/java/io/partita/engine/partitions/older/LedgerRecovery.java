package io.partita.engine.partitions.older;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.partition.transactions.OpenTransaction;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.transaction.LedgerClient;
import io.partita.engine.partitions.transaction.TransactionAges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finishes the transactions of the ledger that release 0.2.0 has left open. The leader of a replica set does so for the items that are locked there, and
 * the leader of the metadata set for the ledger. Several nodes may do the same step at once. For one thread.
 */
public final class LedgerRecovery {
    /** A transaction that stays unfinished for so long is no longer left to its coordinator. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Of the ledger, in one step. */
    private static final int MOST_TRANSACTIONS = 1_000;

    private final LedgerClient ledger;
    private final Supplier<Catalog> catalog;
    private final TransactionAges locks;
    private final TransactionAges entries;

    /**
     * The recovery of a node.
     *
     * @param catalog where partitions are, as far as the node knows
     */
    public LedgerRecovery(ReplicaSets sets, Supplier<Catalog> catalog, LongSupplier nanoClock) {
        this.ledger = new LedgerClient(sets);
        this.catalog = catalog;
        this.locks = new TransactionAges(nanoClock);
        this.entries = new TransactionAges(nanoClock);
    }

    /**
     * Finishes what has waited for too long. To be called about once a second.
     *
     * @param led the replicas of the sets that this node leads
     * @throws StoreException if a replica set cannot be asked; to be tried again
     */
    public void step(List<Replica> led) {
        locks.observe(led.stream()
                .flatMap(replica -> replica.prepared().transactions().stream())
                .collect(Collectors.toSet()));
        led.forEach(this::unlock);
        led.stream()
                .filter(replica -> replica.replicaSetId() == ClusterState.METADATA_SET_ID)
                .forEach(this::tendLedger);
    }

    private void unlock(Replica replica) {
        replica.prepared().matching(any -> true).forEach((id, storageKeys) -> {
            if (locks.of(id).compareTo(PATIENCE) >= 0 && replica.shares().get(id) == null) {
                boolean committed = ledger.cancel(id);
                ledger.apply(replica.replicaSetId(), new FinishItems(id, storageKeys, committed));
            }
        });
    }

    private void tendLedger(Replica replica) {
        LedgerState state = LedgerState.read(replica.store());
        List<OpenTransaction> open =
                state.transactions() == 0 ? List.of() : OpenTransaction.read(replica.store(), MOST_TRANSACTIONS);
        entries.observe(open.stream().map(OpenTransaction::id).collect(Collectors.toSet()));
        List<OpenTransaction> old = open.stream()
                .filter(each -> entries.of(each.id()).compareTo(PATIENCE) >= 0)
                .toList();
        // These first: they need no other replica set, which may be unavailable.
        old.stream().filter(each -> !each.committed()).forEach(each -> ledger.cancel(each.id()));
        old.stream().filter(OpenTransaction::committed).forEach(this::finish);
    }

    /** Items of dropped tables are unlocked where they were locked. */
    private void finish(OpenTransaction transaction) {
        Catalog tables = catalog.get();
        Map<Integer, List<byte[]>> byReplicaSet = new TreeMap<>();
        for (byte[] storageKey : transaction.storageKeys()) {
            PartitionPlace place = tables.place(storageKey);
            if (place != null) {
                byReplicaSet
                        .computeIfAbsent(place.partition().replicaSetId(), replicaSetId -> new ArrayList<>())
                        .add(storageKey);
            }
        }
        byReplicaSet.forEach((replicaSetId, storageKeys) ->
                ledger.apply(replicaSetId, new FinishItems(transaction.id(), storageKeys, true)));
        ledger.apply(new ForgetDecision(transaction.id()));
    }
}
