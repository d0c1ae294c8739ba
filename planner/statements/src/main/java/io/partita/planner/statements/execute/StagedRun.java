package io.partita.planner.statements.execute;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.transaction.atomic.StatementRules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** One run of a statement with stages, in a transaction. Constraints are checked when all parts have run. */
final class StagedRun {
    private final PlanExecutor executor;
    private final Execution execution;
    private final MemoryBound memory;
    private final List<StatementRules.Step> unchecked = new ArrayList<>();

    /** @param executor on the store of the statement, which shows no part what another has written */
    StagedRun(PlanExecutor executor, Execution execution) {
        this.executor = executor;
        this.execution = execution;
        this.memory = new MemoryBound(execution, "of the rows that its writes return", "return fewer rows or columns");
    }

    Outcome execute(Plan.Staged plan, Arguments given) {
        try {
            Outcome outcome = listed(part(plan.main(), afterStages(plan, given)));
            unchecked.forEach(StatementRules.Step::finish);
            return outcome;
        } finally {
            memory.release();
        }
    }

    /** Needs no transaction of its own: the stages only read, or a draft can take them back. So each write keeps its own limits. */
    Outcome executeOneByOne(Plan.Staged plan, Arguments given) {
        try {
            Outcome outcome = executor.execute(plan.main(), afterStages(plan, given), execution);
            return plan.main() instanceof Plan.Reading && execution.isInDraft() ? listed(outcome) : outcome;
        } finally {
            memory.release();
        }
    }

    /** A failure in a later row has to take the writes back. */
    private Outcome listed(Outcome outcome) {
        return outcome instanceof Outcome.Rows rows
                ? new Outcome.Rows(ListedRows.of(rows.cursor(), execution))
                : outcome;
    }

    private Arguments afterStages(Plan.Staged plan, Arguments given) {
        Arguments arguments = given;
        for (Plan.Stage stage : plan.stages()) {
            arguments = arguments.after(rows(stage, part(stage.plan(), arguments)));
        }
        return arguments;
    }

    private Outcome part(Plan plan, Arguments arguments) {
        return plan instanceof Plan.Writing writing
                ? executor.write(writing, arguments, execution, unchecked::add)
                : executor.execute(plan, arguments, execution);
    }

    private List<Row> rows(Plan.Stage stage, Outcome outcome) {
        if (!(outcome instanceof Outcome.Rows returned)) {
            return List.of();
        }
        int width = stage.columns().size();
        try (RowCursor cursor = returned.cursor()) {
            if (cursor.columns().size() > width) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "the rows of " + stage.name() + " have the undeclared attribute \""
                                + cursor.columns().get(width).label()
                                + "\", which RETURNING * would lose within WITH; name the columns");
            }
            List<Row> rows = new ArrayList<>();
            while (cursor.next()) {
                Row row = memory.compact(new Tuple(
                        IntStream.range(0, width).mapToObj(cursor::value).toArray(AttributeValue[]::new)));
                memory.add(HeapSize.of(row));
                rows.add(row);
            }
            return rows;
        }
    }
}
