package io.partita.planner.execute.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.execute.read.Contention;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.constraint.PendingChange;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Waits for the change that a table is under, and takes it over if its owner has died. */
record Settling(ChangeContext context) {

    Completion completion() {
        return new Completion(context, new RelatedTables(context, this));
    }

    /**
     * The table when no change holds it, or null if there is no such table then.
     *
     * @param writes whether a change counts that only checks the rows
     * @throws QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    @Nullable
    SqlTable idle(String name, boolean writes) {
        Duration patience = Collections.max(List.of(
                context.execution().options().transactions().lockTimeout(),
                ChangeLease.duration(context.catalog()).plusSeconds(1)));
        Contention contention = new Contention(context.reads().workers().pause(), context.execution(), patience);
        while (true) {
            SqlTable table = context.describe(name);
            boolean isMoving = table == null || table.definition().tags().containsKey(TableTraits.FILLING_TAG);
            SqlTable held = isMoving ? successor(name) : table;
            PendingChange change = held == null ? null : held.rules().change();
            if (held == null && table != null && Objects.equals(context.describe(name), table)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_DEFINITION,
                        "the rows of table \"" + name + "\" were in \"" + SystemTable.NEXT + name
                                + "\", which is gone; restore the table from a backup");
            } else if (isMoving && change == null) {
                // The move may have ended between the two looks.
                if (context.describe(name) == null) {
                    return null;
                }
            } else if (change == null || !(writes || change.steps().hidesRows())) {
                return table;
            } else if (ChangeLease.hasExpired(change, context)) {
                takeOver(held, isMoving ? name : null);
                continue;
            }
            CallLimit.current().check();
            if (!contention.pause()) {
                throw new QueryException(
                        QueryErrorCode.LOCK_NOT_AVAILABLE,
                        "another client is changing table \"" + name
                                + "\"; try again when its ALTER TABLE has ended, or raise lockTimeout");
            }
        }
    }

    /** @param place the name of the table that the held one is to replace, or null */
    private void takeOver(SqlTable held, @Nullable String place) {
        try (ChangeLease lease = new ChangeLease(context, held, true)) {
            lease.hold(held.rules().change().steps());
            if (place == null) {
                completion().complete(lease);
            } else {
                new TableMove(context, completion()).takePlace(lease, place);
            }
        } catch (StoreException failure) {
            if (!failure.isSchemaChanged()) {
                throw failure;
            }
        }
    }

    /** A user whose policy names only the table cannot have moved it. */
    private @Nullable SqlTable successor(String name) {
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
