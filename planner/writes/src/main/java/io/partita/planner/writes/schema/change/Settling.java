package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.send.OutdatedPlans;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Waits for the change that a table is under, and takes it over if its owner has died. */
public record Settling(ChangeContext context) {

    /** The time that a server gets for the requests which passed the fence of the former owner just before a takeover. */
    public static final Duration LAST_REQUESTS = Duration.ofMillis(500);

    Completion completion() {
        return new Completion(context, new RelatedTables(context, this));
    }

    /**
     * The table when no change holds it for this intent, or null if there is no such table then.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    @Nullable
    SqlTable idle(String name, TableIntent intent) {
        Duration asked = context.execution().options().transactions().lockTimeout();
        // A client that has not lowered its time-out waits long enough to take over from a dead owner.
        return await(
                name,
                intent,
                asked.compareTo(TransactionOptions.DEFAULT.lockTimeout()) < 0
                        ? asked
                        : Collections.max(List.of(
                                asked, ChangeLease.duration(context.catalog()).plusSeconds(1))));
    }

    /** Waits for the end of a change that this client has committed, for as long as the statement may run. */
    void awaitEnd(String name) {
        context.execution().checkRunning();
        await(name, TableIntent.READ, ChronoUnit.FOREVER.getDuration());
    }

    private @Nullable SqlTable await(String name, TableIntent intent, Duration patience) {
        try {
            return poll(name, intent, patience);
        } finally {
            context.execution().session().endWait();
        }
    }

    private @Nullable SqlTable poll(String name, TableIntent intent, Duration patience) {
        Contention contention = new Contention(context.reads().workers().pause(), context.execution(), patience);
        while (true) {
            SqlTable table = context.describe(name);
            SqlTable successor = table == null || table.isFilling() || table.mayLackRecord() ? successor(name) : null;
            boolean isMoving = TableMove.isVacant(table, successor);
            SqlTable held = isMoving ? successor : table;
            PendingChange change = held == null ? null : held.rules().change();
            if (held == null && table != null && Objects.equals(context.describe(name), table)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_DEFINITION,
                        "the rows of table \"" + name + "\" were in \"" + SystemTable.NEXT + name
                                + "\", which is gone; restore the table from a backup");
            } else if (change != null && change.draft() != null && (isMoving || change.holdsUp(intent))) {
                if (context.journals().tryEnd(context, held)) {
                    continue;
                }
            } else if (isMoving && change == null) {
                // The move may have ended between the two looks.
                if (context.describe(name) == null) {
                    return null;
                }
            } else if (change == null
                    || !(change.holdsUp(intent) || (intent == TableIntent.WRITE && mayTakeOver(held)))) {
                if (change == null) {
                    context.catalog().leases().forget(name);
                }
                return table;
            } else if (mayTakeOver(held) && takeOver(held, name)) {
                // A move has a second lease, which may have to expire too.
                contention = new Contention(context.reads().workers().pause(), context.execution(), patience);
                continue;
            }
            CallLimit.current().check();
            if (intent != TableIntent.READ && contention.hasTime()) {
                TableQueue.await(name, context.execution());
            }
            // A transaction that holds the table also has its lock against writers.
            Lock ofWriter = new Lock(name, null, LockMode.ROW_EXCLUSIVE);
            contention.session().beginWait(ofWriter, lock -> "the table \"" + name + '"');
            if (!contention.pause()) {
                throw new QueryException(
                        QueryErrorCode.LOCK_NOT_AVAILABLE,
                        "another client is changing table \"" + name + "\""
                                + contention.holders(context.store(), ofWriter)
                                + "; try again when its change or load has ended, or raise lockTimeout");
            }
        }
    }

    /** A table that is being deleted may have steps that would drop the only other copy of the rows. Release 0.3.0 has left such steps. */
    private boolean mayTakeOver(SqlTable held) {
        return held.description().status() != TableDescription.Status.DELETING && ChangeLease.hasExpired(held, context);
    }

    /**
     * Returns false if another client came first, or has taken the change over in turn.
     *
     * @param held the table of this name, or its successor
     */
    boolean takeOver(SqlTable held, String name) {
        PendingChange change = held.rules().change();
        ChangeLease lease = new ChangeLease(context, held, true);
        try (lease) {
            lease.hold(change.steps());
            context.catalog().leases().forget(held.name());
            if (change.renewed() != PendingChange.RELEASED && held.fence() != Fence.NONE) {
                lease.outlast(LAST_REQUESTS);
            }
            if (!held.name().equals(name) && TableMove.isComplete(held)) {
                new TableMove(context, this).takePlace(lease, name);
            } else {
                completion().complete(lease);
            }
            return true;
        } catch (QueryException | StoreException failure) {
            if (lease.isLost() || OutdatedPlans.isRefusal(QueryException.ofEither(failure))) {
                return false;
            }
            throw failure;
        }
    }

    /** A user whose policy names only the table cannot have moved it. */
    @Nullable
    SqlTable successor(String name) {
        try {
            return context.describe(SystemTable.NEXT + name);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                return null;
            }
            throw failure;
        }
    }
}
