package io.partita.planner.writes.schema;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.UserTypes;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.writes.schema.change.TableChanges;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Runs the steps of a statement about an enum or a domain: its views, its tables, and last the type. The type notes a change of its name or
 * its labels before the first step. After a failure, it takes no other change until the same statement has finished that one.
 */
record TypeChange(UserTypes types, TableChanges tables, Consumer<Plan.Defining> executor) {
    void run(List<Plan.Defining> steps) {
        boolean isResumed = false;
        for (Plan.Defining step : steps) {
            if (step instanceof Plan.ChangingType type && type.before() != null) {
                isResumed |= types.requireNoOtherChange(type.before(), type.after());
            }
        }
        if (!(steps.get(steps.size() - 1) instanceof Plan.ChangingType change)
                || change.after() == null
                || steps.size() == 1) {
            steps.forEach(executor);
            return;
        }
        rehearse(steps);
        // Any later change of a domain's rules brings all its tables up to date, so that needs no note.
        boolean notes = !isResumed
                && (change.after() instanceof EnumType
                        || !change.after().name().equals(change.before().name()));
        if (notes && !types.begin(change.before(), change.after(), change.statement())) {
            throw StoreException.schemaChanged(SystemTable.TYPES.tableName());
        }
        for (int done = 0; done < steps.size(); done++) {
            try {
                executor.accept(steps.get(done));
            } catch (QueryException | StoreException failure) {
                if (done > 0 || isResumed || !isRefusal(QueryException.ofEither(failure))) {
                    throw unfinished(failure, change);
                } else if (notes) {
                    types.replace(change.before(), change.before());
                }
                throw failure;
            }
        }
    }

    /** Lets a row refuse the change before any table or view has it. The first step takes itself back if it fails. */
    private void rehearse(List<Plan.Defining> steps) {
        for (Plan.Defining step : steps.subList(1, steps.size())) {
            if (step instanceof Plan.ChangingTable table && table.rows().dependsOnRows()) {
                tables.rehearse(table);
            }
        }
    }

    /** Whether a row or a missing permission has stopped a step. */
    private static boolean isRefusal(QueryException failure) {
        return failure.code().sqlState().startsWith("2") || failure.isDenial();
    }

    /** The cause stays, because it decides the SQLSTATE, and whether the statement is planned again. */
    private static QueryException unfinished(RuntimeException failure, Plan.ChangingType change) {
        QueryException reason = QueryException.ofEither(failure);
        return QueryException.of(
                reason.code(),
                reason.getMessage() + "; the change of the type \""
                        + change.before().name() + "\" may be unfinished, so run this statement again to finish it",
                Objects.requireNonNullElse(reason.getCause(), reason));
    }
}
