package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.command.TransactionCommand.AdvanceLedger;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Advances the ledger's time at the leader of a replica set, by what a monotonic clock has measured since the leader
 * first saw that time. So it never runs fast, whichever nodes lead and whatever their dates are. For one thread.
 */
final class Timekeeper {
    private static final long LONGEST_STEP = LedgerState.LONGEST_STEP.toMillis();

    private final LedgerClient ledger;
    private final int replicaSetId;
    private final LongSupplier nanoClock;
    private long seen = -1;
    private long seenAt;

    Timekeeper(LedgerClient ledger, int replicaSetId, LongSupplier nanoClock) {
        this.replicaSetId = replicaSetId;
        this.ledger = ledger;
        this.nanoClock = nanoClock;
    }

    /** Writes nothing while no token has to expire, as before the cluster allows transactions. */
    void step(LedgerState state) {
        long elapsed = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - seenAt);
        if (state.millis() != seen || !state.hasTokens()) {
            see(state.millis());
        } else if (elapsed >= LONGEST_STEP / 2) {
            long later = seen + Math.min(elapsed, LONGEST_STEP);
            ledger.apply(replicaSetId, new AdvanceLedger(later));
            see(later);
        }
    }

    private void see(long millis) {
        seen = millis;
        seenAt = nanoClock.getAsLong();
    }
}
