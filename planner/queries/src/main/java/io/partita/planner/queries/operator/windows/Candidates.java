package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Tuple;
import java.util.Objects;

/**
 * The values of an operand over a partition, and which of them a function that picks one of several may pick: all, or
 * those that are not NULL.
 */
final class Candidates {
    private final RowSpool values;
    private final RowMarks rows = new RowMarks();

    /** @param values empty; it gets those of the candidates */
    Candidates(WindowPartition partition, Scalar operand, boolean ignoreNulls, RowSpool values) {
        this.values = values;
        for (int row = 0; row < partition.size(); row++) {
            partition.cancellationCheck().step();
            AttributeValue value = Objects.requireNonNullElse(
                    operand.evaluate(partition.row(row), partition.arguments()), NullValue.NULL);
            boolean isCandidate = !ignoreNulls || value != NullValue.NULL;
            rows.add(isCandidate);
            if (isCandidate) {
                values.add(new Tuple(value));
            }
        }
    }

    /** How many candidates there are before a row. */
    int before(int row) {
        return rows.before(row);
    }

    int count() {
        return rows.count();
    }

    /** The value of a candidate by its number, from 0. */
    AttributeValue value(int candidate) {
        return Objects.requireNonNull(((Tuple) values.get(candidate)).value(0));
    }
}
