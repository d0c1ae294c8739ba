package io.partita.planner.execute.query.operator.sets;

import io.partita.planner.execute.access.Cursor;
import io.partita.planner.execute.query.read.ChainedCursor;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.RowNode.SetKind;
import io.partita.planner.model.session.Execution;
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
