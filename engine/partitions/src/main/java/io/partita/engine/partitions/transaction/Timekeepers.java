package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Keeps the time of tokens in each replica set that this node leads. For one thread. */
public final class Timekeepers {
    private final LedgerClient ledger;
    private final LongSupplier nanoClock;
    private final Map<Integer, Timekeeper> bySet = new HashMap<>();

    public Timekeepers(ReplicaSets sets, LongSupplier nanoClock) {
        this.ledger = new LedgerClient(sets);
        this.nanoClock = nanoClock;
    }

    /** Lets the time pass that is due. To be called about once a second. */
    public void step(List<Replica> led) {
        for (Replica replica : led) {
            bySet.computeIfAbsent(replica.replicaSetId(), id -> new Timekeeper(ledger, id, nanoClock))
                    .step(LedgerState.read(replica.store()));
        }
    }
}
