package io.partita.planner.binder.bound;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Stages;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A statement whose names are resolved: a plan already, or a query whose access path is still to be chosen. */
public sealed interface BoundStatement extends Stages.Unplanned {

    /** A write that needs no access path. */
    static BoundStatement of(WritePlan write) {
        return new Planned(new Plan.Writing(write));
    }

    /** Nothing is left to be chosen. */
    record Planned(Plan plan) implements BoundStatement {}

    /** Rows of a table. */
    record Queried(BoundQuery query) implements BoundStatement {}

    /**
     * A statement that writes the rows of a query, or writes or locks the items that it finds.
     *
     * @param toPlan makes the plan of the statement from that of the query
     */
    record Inserting(BoundStatement query, Function<Plan, Plan> toPlan) implements BoundStatement {}

    /**
     * Rows of any number of tables.
     *
     * @param correlation the first name in a subquery that means something of the query around it, or null
     * @param readsOnce whether it finds the rows of an UPDATE or DELETE, which it must not read twice
     */
    record Related(BoundRelation.Query query, @Nullable PathExpression correlation, boolean readsOnce)
            implements BoundStatement {
        public Related readingOnce() {
            return new Related(query, correlation, true);
        }
    }

    /**
     * An UPDATE or DELETE whose items have to be found.
     *
     * @param assignments empty for a DELETE
     * @param position where the table is named
     */
    record Searching(
            SqlTable table,
            BoundHints hints,
            WritePlan.Guard guard,
            List<WritePlan.Assignment> assignments,
            WritePlan.@Nullable Returned returned,
            Position position)
            implements BoundStatement {}

    /** Several writes of one table as one statement. */
    record InSteps(List<BoundStatement> writes) implements BoundStatement {}

    /** EXPLAIN of any. */
    record Explained(BoundStatement statement, boolean analyze, io.partita.parser.syntax.Statement.ExplainFormat format)
            implements BoundStatement {}
}
