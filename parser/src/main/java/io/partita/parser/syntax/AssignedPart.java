package io.partita.parser.syntax;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * What {@code SET a[i] = x} assigns. A path has only literal steps, so the tree has the computed subscripts in a call around the value.
 *
 * @param subscripts a slice is a row of its two bounds
 */
public record AssignedPart(List<Expression> subscripts, Expression value) {
    private static final String CALL = "AT_SUBSCRIPTS";

    /** Reads the value of a SET. Most have no subscripts. */
    public static AssignedPart of(Expression written) {
        return written instanceof Expression.FunctionCall call
                        && call.name().text().equals(CALL)
                        && call.arguments().size() > 1
                ? new AssignedPart(
                        call.arguments().subList(1, call.arguments().size()),
                        call.arguments().get(0))
                : new AssignedPart(List.of(), written);
    }

    /** The literal of a step. */
    public static Expression subscript(Expression.PathStep step) {
        return step instanceof Expression.NameStep text
                ? new Expression.StringLiteral(text.name().text(), text.name().position())
                : new Expression.NumberLiteral(
                        BigDecimal.valueOf(((Expression.IndexStep) step).index()), step.position());
    }

    public Expression toExpression() {
        return subscripts.isEmpty()
                ? value
                : Expression.FunctionCall.of(
                        new Identifier(CALL, false, value.position()),
                        Stream.concat(Stream.of(value), subscripts.stream()).toList(),
                        value.position());
    }
}
