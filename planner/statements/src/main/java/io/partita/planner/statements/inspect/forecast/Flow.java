package io.partita.planner.statements.inspect.forecast;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that are taken of a node, and the reads that yield them.
 *
 * @param key has a value of its own in each row, never NULL; null if no such column is known
 * @param allOf the table of which the rows have every key, or null
 */
record Flow(
        Amount rows,
        List<AccessCost> costs,
        @Nullable Scalar key,
        @Nullable SqlTable allOf) {
    static final Flow NONE = of(Amount.ZERO);

    Flow(Amount rows, List<AccessCost> costs) {
        this(rows, costs, null, null);
    }

    /** Rows that cost no reads. */
    static Flow of(Amount rows) {
        return new Flow(rows, List.of());
    }

    /** Some of these rows. */
    Flow keeping(Amount some) {
        return some.equals(rows) ? this : new Flow(some, costs, key, null);
    }

    /** Other rows that are made of these. */
    Flow yielding(Amount others) {
        return new Flow(others, costs);
    }

    Flow computing(List<Scalar> outputs) {
        int column = key == null ? -1 : outputs.indexOf(key);
        return column < 0 ? yielding(rows) : new Flow(rows, costs, new Scalar.Column(column), allOf);
    }

    Flow plus(Flow other) {
        return new Flow(
                rows.plus(other.rows),
                Stream.concat(costs.stream(), other.costs.stream()).toList());
    }

    Flow times(Amount runs) {
        return times(runs, 1);
    }

    /** Several runs, of which so many share their round trips. */
    Flow times(Amount runs, int together) {
        return new Flow(
                rows.times(runs),
                costs.stream().map(cost -> cost.times(runs, together)).toList());
    }

    Flow kept() {
        return new Flow(rows, costs.stream().map(AccessCost::kept).toList());
    }
}
