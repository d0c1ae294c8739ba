package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A subquery that is executed for the row at hand. Its operands are the values that are compared with its rows, and behind
 * them those that it reads of the queries around it.
 *
 * @param number of the subquery, which {@link Subqueries} knows it by
 * @param compared how many operands are compared with its rows
 * @param comparison of {@link Form#ANY}, otherwise null
 */
public record SubqueryFunction(
        int number, Form form, int compared, @Nullable ScalarFunctions comparison) implements ScalarFunction {

    /** What is asked of the rows of a subquery. */
    public enum Form {
        /** The value of the only one. */
        VALUE,
        /** Whether there is one. */
        EXISTS,
        /** Whether a comparison is true of any; {@code IN} is {@code = ANY}. */
        ANY,
        /** A list of all, for LATERAL. Each is a map from the numbers of its columns to their values. */
        ROWS,
        /** Nothing: it is a common table, which no function calls. */
        TABLE
    }

    /** Whether a scalar has a subquery in it. Only the thread of the statement may evaluate it. */
    public static boolean isIn(Scalar scalar) {
        return scalar.has(part -> part instanceof Scalar.Call call && call.function() instanceof SubqueryFunction);
    }

    @Override
    public String symbol() {
        return "subquery " + number;
    }

    /** Its value depends on what the tables hold. */
    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Tuple outer = tuple(operands.subList(compared, operands.size()), row, arguments);
        Subqueries.Found found = arguments.subqueries().find(number, outer);
        return switch (form) {
            case VALUE -> found.only();
            case EXISTS -> Truth.of(!found.isEmpty());
            case ROWS -> found.all();
            case TABLE -> throw new IllegalStateException("a common table is no value");
            case ANY ->
                found.matches(
                        tuple(operands.subList(0, compared), row, arguments),
                        comparison == null ? ScalarFunctions.EQUAL : comparison);
        };
    }

    private static Tuple tuple(List<Scalar> scalars, Row row, Arguments arguments) {
        @Nullable AttributeValue[] values = new AttributeValue[scalars.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = scalars.get(i).evaluate(row, arguments);
        }
        return new Tuple(values);
    }
}
