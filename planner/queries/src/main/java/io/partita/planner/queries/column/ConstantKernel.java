package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.PackedColumn;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** A scalar that has one value for all rows. It is evaluated when the first row needs it. */
final class ConstantKernel implements VectorKernel {

    private final Scalar constant;
    private final Arguments arguments;
    private @Nullable PackedColumn one;

    ConstantKernel(Scalar constant, Arguments arguments) {
        this.constant = constant;
        this.arguments = arguments;
    }

    @Override
    public ValueVector of(RowBatch batch) {
        if (one == null) {
            AttributeValue value = constant.evaluate(Row.EMPTY, arguments);
            one = PackedColumn.of(EncodedValues.of(Collections.singletonList(value)));
        }
        return one.vector(BatchArrays.ints(batch.size()));
    }
}
