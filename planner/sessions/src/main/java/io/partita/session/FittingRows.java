package io.partita.session;

import io.partita.engine.api.Capabilities;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.constraint.ConstrainedWrites;

/** Says how many rows of a write fit one transaction, so that a larger write goes to a draft before it has filled one. */
final class FittingRows {
    /** A draft holds up the other writers of its table, and each statement in it costs a layer. That pays only for so many rows. */
    private static final int VERY_MANY = 10_000;

    private FittingRows() {}

    /**
     * Returns 0 unless the statement writes each row that it finds, and can go to a draft.
     *
     * @param items the most that its transaction can have
     * @param isOwned whether a draft has the table already
     */
    static int of(QueryEngine engine, PreparedQuery query, Execution execution, int items, boolean isOwned) {
        if (!(query.lastPlan() instanceof Plan.Writing writing)
                || (writing.write().inserts() && !writing.write().failsOnDuplicates())
                || !LocalTransaction.mayDraft(engine, query, execution)) {
            return 0;
        }
        Capabilities store = engine.catalog().capabilities();
        if (ConstrainedWrites.relatesRows(writing.write())) {
            return items;
        } else if (isOwned) {
            return Math.min(items, VERY_MANY);
        } else if (!execution.options().allowsDrafts(store)
                || !writing.write().assigned().isEmpty()) {
            return items;
        }
        // A row that comes or goes mostly has a guard or a link for each such constraint.
        long ofRow = 1
                + writing.write().table().rules().constraints().stream()
                        .filter(each -> each instanceof TableConstraint.ForeignKey key
                                ? key.isEnforced() && key.hasLinks()
                                : each.id() != TableConstraint.NO_GUARDS)
                        .count();
        return (int) Math.max(Math.min(items, VERY_MANY), items / ofRow);
    }
}
