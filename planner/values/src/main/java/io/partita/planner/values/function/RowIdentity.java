package io.partita.planner.values.function;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system column {@code ctid}: bytes that tell the rows of a table apart. They ascend with the key, or without one in the order of insertion. */
public enum RowIdentity implements ScalarFunction {
    CTID;

    public static final String COLUMN = "ctid";

    /** The column for rows that these attributes tell apart. */
    public static Scalar of(List<String> attributes) {
        return new Scalar.Call(
                CTID,
                attributes.stream()
                        .<Scalar>map(attribute -> new Scalar.Attribute(Path.of(attribute)))
                        .toList());
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.BINARY;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<@Nullable AttributeValue> values = new ArrayList<>();
        operands.forEach(operand -> values.add(operand.evaluate(row, arguments)));
        return values.stream().allMatch(Truth::isKnown) ? PackedBytes.ofScalars(values) : AttributeValue.nullValue();
    }
}
