package io.partita.planner.catalog.sample;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives text in a new row the types that the sample shows for its attribute. Only text that needs a {@link ValueShape}
 * causes a sample to be read.
 *
 * @param shown the type of the column: MAP, LIST or ANY
 */
public record ShapedText(TableSamples samples, SqlTable table, String attribute, SqlType shown)
        implements ScalarFunction {
    @Override
    public String symbol() {
        return "shaped";
    }

    @Override
    public String toString() {
        return symbol();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!(value instanceof StringValue text)) {
            return value;
        } else if (shown == SqlType.ANY) {
            return samples.shapeOf(table, attribute).read(text.value(), warnings(arguments));
        }
        AttributeValue document = Spellings.document(text.value());
        return document == null || document.type() != shown.stored()
                ? text
                : samples.shapeOf(table, attribute).restore(document, warnings(arguments));
    }

    private ValueShape.Guesses warnings(Arguments arguments) {
        return new ValueShape.Guesses() {
            @Override
            public void amongSeveral(AttributeType chosen) {
                if (arguments.execution() != null) {
                    arguments
                            .execution()
                            .warn(new Warning(
                                    Warning.OTHER_TYPE,
                                    "the sample does not settle the type of a value in \"" + attribute
                                            + "\", so it is stored as a " + chosen.words()
                                            + "; to choose the types, write INSERT … VALUE {…}, or CAST the value"));
                }
            }

            @Override
            public void unseenArray() {
                if (!samples.isWhole(table)) {
                    amongSeveral(AttributeType.L);
                }
            }
        };
    }
}
