package io.partita.planner.queries.operator.tuples;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Scalars that are evaluated together, row after row. Immutable. */
public final class Columns {
    private final Scalar[] scalars;
    private final Arguments arguments;

    public Columns(List<Scalar> scalars, Arguments arguments) {
        this.scalars = scalars.toArray(new Scalar[scalars.size()]);
        this.arguments = arguments;
    }

    public int width() {
        return scalars.length;
    }

    /** A tuple of the values. */
    public Tuple of(Row row) {
        @Nullable AttributeValue[] values = new AttributeValue[scalars.length];
        fill(values, row);
        return new Tuple(values);
    }

    void fill(@Nullable AttributeValue[] values, Row row) {
        evaluate(scalars, row, arguments, values);
    }

    /** Fills an array with the values of scalars. Those that are computed count towards the bound of a row. */
    static void evaluate(Scalar[] scalars, Row row, Arguments arguments, @Nullable AttributeValue[] values) {
        long size = 0;
        for (int i = 0; i < scalars.length; i++) {
            values[i] = scalars[i].evaluate(row, arguments);
            if (scalars[i] instanceof Scalar.Call) {
                size = ValueSize.plus(size, values[i]);
            }
        }
        arguments.checkIfLong(size);
    }
}
