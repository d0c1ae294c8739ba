package io.partita.planner.statements.execute;

import io.partita.engine.api.lock.Lock;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.session.AdvisoryLocks;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.transaction.Transaction;
import java.time.Duration;

/** The locks of tables and the advisory locks that the statements of a transaction ask for. */
record ExplicitLocks(Transaction transaction, Workers.Pause pause) implements AdvisoryLocks {
    @Override
    public boolean lock(Lock lock, Duration patience, Execution execution) {
        transaction.items().requireRoomForLocks(1);
        return transaction.locking().locks().lockRecorded(lock, new Contention(pause, execution, patience));
    }

    Outcome lock(Plan.LockingTables plan, Execution execution) {
        TransactionOptions options = execution.options().transactions();
        Contention waiting = new Contention(pause, execution, plan.waits() ? options.lockTimeout() : Duration.ZERO);

        return execution.apply(() -> {
            plan.locks().forEach(lock -> transaction.locking().locks().lockTable(lock, waiting));
            return new Outcome.Done();
        });
    }
}
