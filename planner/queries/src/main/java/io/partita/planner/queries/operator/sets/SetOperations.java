package io.partita.planner.queries.operator.sets;

import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.page.ChainedCursor;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.function.Supplier;

/** Opens set operations. */
public final class SetOperations {
    private SetOperations() {}

    /**
     * The rows of a set operation.
     *
     * @param inputs open its inputs, in their order
     */
    public static Cursor<Row> open(
            RowNode.SetOperation operation, List<Supplier<Cursor<Row>>> inputs, Execution execution) {
        if (operation.kind() == SetKind.UNION) {
            Cursor<Row> rows = new ChainedCursor<>(inputs);
            return operation.all() ? rows : DistinctTuples.inAnyOrder(rows, execution);
        }
        Supplier<Cursor<Row>> rows = inputs.get(0);
        for (Supplier<Cursor<Row>> right : inputs.subList(1, inputs.size())) {
            Supplier<Cursor<Row>> left = rows;
            rows = () -> MatchedTuples.open(operation.kind(), operation.all(), left, right, execution, 0);
        }
        return rows.get();
    }
}
