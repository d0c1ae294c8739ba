package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives each occurrence of a part in a text the case that the part has, so that a function which searches for the part ignores case. */
public enum CaselessPart implements ScalarFunction {
    RESPELT;

    public Scalar of(Scalar text, Scalar part) {
        return new Scalar.Call(this, List.of(text, part));
    }

    @Override
    public String symbol() {
        return "respelt";
    }

    @Override
    public SqlType resultType() {
        return SqlType.STRING;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value instanceof StringValue text && operands.get(1).evaluate(row, arguments) instanceof StringValue part
                ? AttributeValue.of(
                        Pattern.compile(part.value(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                                .matcher(text.value())
                                .replaceAll(Matcher.quoteReplacement(part.value())))
                : value;
    }
}
