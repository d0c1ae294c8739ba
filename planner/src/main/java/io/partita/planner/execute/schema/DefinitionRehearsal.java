package io.partita.planner.execute.schema;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.TableValidation;
import io.partita.planner.execute.schema.change.TableRehearsal;
import io.partita.planner.execute.write.RowSource;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fails if a definition would fail for its rows or for a name that is taken. It changes nothing.
 *
 * @param catalog of a {@link RehearsalStore}
 * @param executor executes the steps for views and sequences on that store
 * @param tables reads the rows as the transaction sees them, and so do the queries
 */
public record DefinitionRehearsal(
        SqlCatalog catalog,
        DefinitionExecutor executor,
        TableRehearsal tables,
        Function<Plan.Filling, RowSource> queries) {
    public void run(Plan.Defining plan) {
        Set<String> dropped = new HashSet<>();
        Predicate<String> isTaken = name -> !dropped.contains(name) && tables.exists(name);
        for (Plan.Defining step : plan.steps().toList()) {
            if (step instanceof Plan.CreatingTable creating) {
                create(creating, isTaken);
            } else if (step instanceof Plan.ChangingTable changing) {
                change(changing, isTaken);
            } else if (step instanceof Plan.DroppingTable dropping) {
                dropped.add(dropping.table());
            } else if (step instanceof Plan.CreatingView
                    || step instanceof Plan.DroppingView
                    || step instanceof Plan.CreatingSequence
                    || step instanceof Plan.ChangingSequence
                    || step instanceof Plan.RenamingSequence
                    || step instanceof Plan.DroppingSequence) {
                executor.execute(step);
            }
        }
    }

    private void create(Plan.CreatingTable plan, Predicate<String> isTaken) {
        TableValidation.check(plan.definition());
        if (isTaken.test(plan.definition().name())) {
            if (!plan.ifNotExists()) {
                throw duplicate(plan.definition().name());
            }
        } else if (plan.filling() != null) {
            try (RowSource rows = queries.apply(plan.filling())) {
                tables.fill(plan.definition(), rows);
            }
        }
    }

    private void change(Plan.ChangingTable plan, Predicate<String> isTaken) {
        TableDefinition after = plan.after();
        TableValidation.check(after.schema());
        if (!after.name().equals(plan.before().name()) && isTaken.test(after.name())) {
            throw duplicate(after.name());
        }
        tables.change(
                plan,
                plan.sequence() == null
                        ? after
                        : TableLifecycle.withSequence(after, catalog.sequences().createUnderFreeName(plan.sequence())));
    }

    private static QueryException duplicate(String table) {
        return new QueryException(QueryErrorCode.DUPLICATE_TABLE, "there is a table \"" + table + "\" already");
    }
}
