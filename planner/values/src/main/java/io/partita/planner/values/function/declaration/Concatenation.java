package io.partita.planner.values.function.declaration;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TextLength;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** CONCAT and CONCAT_WS: NULL, MISSING, and what is neither string nor number nor boolean, is left out. */
public final class Concatenation {
    private Concatenation() {}

    public static @Nullable AttributeValue joined(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue separator = operands.get(0).evaluate(row, arguments);
        if (!(separator instanceof StringValue between)) {
            arguments.reportType(row, operands, operands.get(0), separator, "STRING");
            return separator == AttributeValue.nullValue() ? separator : null;
        }
        return joined(between.value(), operands.subList(1, operands.size()), row, arguments);
    }

    public static AttributeValue concatenated(List<Scalar> operands, Row row, Arguments arguments) {
        return joined("", operands, row, arguments);
    }

    private static AttributeValue joined(String separator, List<Scalar> operands, Row row, Arguments arguments) {
        StringBuilder joined = new StringBuilder();
        boolean first = true;
        for (Scalar operand : operands) {
            AttributeValue value = operand.evaluate(row, arguments);
            String text = printed(value);
            if (text == null) {
                arguments.reportType(row, operands, operand, value, "STRING");
            } else {
                joined.append(first ? "" : separator).append(text);
                TextLength.require(joined.length());
                first = false;
            }
        }
        return AttributeValue.of(joined.toString());
    }

    /** A string, number or boolean as text (t or f, as PostgreSQL joins them), or null for anything else. */
    public static @Nullable String printed(@Nullable AttributeValue value) {
        if (value instanceof StringValue string) {
            return string.value();
        } else if (value instanceof BooleanValue bool) {
            return bool.value() ? "t" : "f";
        }
        return value instanceof NumberValue number ? number.text() : null;
    }
}
