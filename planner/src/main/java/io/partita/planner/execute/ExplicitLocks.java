package io.partita.planner.execute;

import io.partita.engine.api.lock.Lock;
import io.partita.planner.execute.access.Contention;
import io.partita.planner.execute.access.Workers;
import io.partita.planner.execute.write.transaction.Transaction;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.AdvisoryLocks;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.TransactionOptions;
import java.time.Duration;

/** The locks of tables and the advisory locks that the statements of a transaction ask for. */
record ExplicitLocks(Transaction transaction, Workers.Pause pause) implements AdvisoryLocks {
    @Override
    public boolean lock(Lock lock, Duration patience, Execution execution) {
        transaction.requireRoomForLocks(1);
        return transaction.locks().lockRecorded(lock, new Contention(pause, execution, patience));
    }

    Outcome lock(Plan.LockingTables plan, Execution execution) {
        TransactionOptions options = execution.options().transactions();
        Contention waiting = new Contention(pause, execution, plan.waits() ? options.lockTimeout() : Duration.ZERO);

        return execution.apply(() -> {
            plan.locks().forEach(lock -> transaction.locks().lockTable(lock, waiting));
            return new Outcome.Done();
        });
    }
}
