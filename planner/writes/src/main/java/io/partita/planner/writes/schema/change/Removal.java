package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * Finishes DROP TABLE and TRUNCATE for their owner. They are committed before the store is asked to remove anything. If it refuses, they are
 * revoked, or else the next client with more permissions would remove the rows.
 */
record Removal(ChangeContext context, Completion completion) {

    void drop(ChangeLease lease) {
        try {
            completion.complete(lease);
        } catch (QueryException | StoreException failure) {
            if (ChangeOutcome.isRefusedForGood(failure)) {
                // If its guard table is gone already, the next writer builds that again.
                lease.revoke(Steps.settling(List.of(), List.of(), lease.steps().schema()));
                completion.undo(lease, () -> isKnownToParents(lease.table()) ? ending(lease) : lease.steps(), failure);
            }
            throw failure;
        }
    }

    private boolean isKnownToParents(SqlTable table) {
        return RelatedTables.parents(table.rules(), table.name()).stream()
                .map(context::describe)
                .allMatch(parent -> parent == null || parent.rules().referrers().contains(table.name()));
    }

    /** @param unfinished this lease and those of the later tables, which may be its parents */
    void truncate(ChangeLease lease, Collection<ChangeLease> unfinished) {
        try {
            new Truncation(context, lease).truncate(lease.table().name());
        } catch (QueryException | StoreException failure) {
            if (ChangeOutcome.isRefusedForGood(failure)) {
                List<ChangeLease> parentsFirst = new ArrayList<>(unfinished);
                Collections.reverse(parentsFirst);
                parentsFirst.forEach(each -> each.revoke(ending(each)));
                parentsFirst.forEach(each -> completion.undo(each, each::steps, failure));
            }
            throw failure;
        }
        completion.emptyGuards(lease, TableRules.of(lease.steps().schema()));
        completion.complete(lease, ending(lease), false);
    }

    private static Steps ending(ChangeLease lease) {
        return Steps.undoing(List.of(), false, List.of(), lease.steps().schema());
    }
}
