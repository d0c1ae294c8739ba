package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The values that other rows give to a read: the keys of a join, the row around a subquery, or the result of a subquery. The matchers of keys take
 * such a value for one constant, and the reader fills in its key once for each of those rows.
 */
public enum LookedUp implements ScalarFunction {
    /** The value of a slot below zero in one of the {@linkplain Arguments#ofEachKey keys}. */
    VALUE;

    /** The value of a subquery that reads nothing of the queries around it. Only keys have it, because the thread of the statement fills those in. */
    public record OfSubquery(int number, SubqueryFunction.Form form) implements ScalarFunction {
        @Override
        public String symbol() {
            return "(subquery " + number + ")";
        }

        @Override
        public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
            if (arguments.subqueries().equals(Subqueries.NONE)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE, "a subquery has a value only when the statement is executed");
            }
            Subqueries.Found found = arguments.subqueries().find(number, new Tuple());
            return form == SubqueryFunction.Form.ROWS ? found.all() : found.only();
        }
    }

    public static Scalar of(int slot) {
        return new Scalar.Call(VALUE, List.of(new Scalar.Argument(slot, true)));
    }

    /** Whether a scalar depends on other rows. */
    public static boolean isIn(Scalar scalar) {
        return scalar.has(part -> part instanceof Scalar.Outer
                        || (part instanceof Scalar.Argument argument && argument.slot() < 0))
                || hasSubquery(scalar);
    }

    public static boolean hasSubquery(Scalar scalar) {
        return scalar.has(part -> part instanceof Scalar.Call call && call.function() instanceof OfSubquery);
    }

    public static boolean hasSlot(Scalar scalar, int slot) {
        return scalar.has(part -> part instanceof Scalar.Argument argument && argument.slot() == slot);
    }

    /** Whether a conjunct can only narrow a key. The join or the filter that it comes from checks the rows. */
    public static boolean onlyNarrows(Scalar conjunct) {
        return hasSubquery(conjunct)
                || conjunct.has(part -> part instanceof Scalar.Call call && call.function() == VALUE);
    }

    /** A comparison with the values of one other row in the form of a key condition, or else the conjunct itself. */
    public static Scalar forKeys(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call call)
                || call.operands().size() < 2
                || call.operands().size() > 3) {
            return conjunct;
        } else if (call.function() == ScalarFunctions.IN) {
            if (call.operands().size() == 2
                    && call.operands().get(1) instanceof Scalar.Argument values
                    && values.slot() < 0) {
                return ScalarFunctions.EQUAL.of(call.operands().get(0), of(values.slot()));
            }
            return SubqueryFunction.isIn(call) ? constant(call) : conjunct;
        }
        Scalar.Call comparison = mirrored(call.function()) != null || call.function() == ScalarFunctions.BETWEEN
                ? (Scalar.Call) constant(call)
                : call;
        return comparison.equals(call)
                ? conjunct
                : Objects.requireNonNullElse(againstValues(comparison, Scalar::isConstant), conjunct);
    }

    /** A comparison whose first operand is the only one that is no value, or null if it has no such form. */
    public static Scalar.@Nullable Call againstValues(Scalar.Call call, Predicate<Scalar> isValue) {
        List<Scalar> operands = call.operands();
        ScalarFunctions mirrored = mirrored(call.function());
        if (mirrored == null && call.function() != ScalarFunctions.BETWEEN) {
            return null;
        } else if (!isValue.test(operands.get(0))) {
            return operands.stream().skip(1).allMatch(isValue) ? call : null;
        }
        return mirrored == null || isValue.test(operands.get(1))
                ? null
                : new Scalar.Call(mirrored, List.of(operands.get(1), operands.get(0)));
    }

    /** The comparison that holds with its operands exchanged, or null for a function that no key can serve. */
    public static @Nullable ScalarFunctions mirrored(ScalarFunction function) {
        if (!(function instanceof ScalarFunctions operator)) {
            return null;
        }
        return switch (operator) {
            case EQUAL -> ScalarFunctions.EQUAL;
            case LESS -> ScalarFunctions.GREATER;
            case LESS_OR_EQUAL -> ScalarFunctions.GREATER_OR_EQUAL;
            case GREATER -> ScalarFunctions.LESS;
            case GREATER_OR_EQUAL -> ScalarFunctions.LESS_OR_EQUAL;
            default -> null;
        };
    }

    private static Scalar constant(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar instanceof Scalar.Outer outer ? of(outer.slot()) : scalar;
        } else if (call.function() instanceof SubqueryFunction subquery
                && (subquery.form() == SubqueryFunction.Form.VALUE || subquery.form() == SubqueryFunction.Form.ROWS)
                && call.operands().isEmpty()) {
            return new Scalar.Call(new OfSubquery(subquery.number(), subquery.form()), List.of());
        }
        return new Scalar.Call(
                call.function(),
                call.operands().stream().map(LookedUp::constant).toList());
    }

    @Override
    public String symbol() {
        return "looked up";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return EarlyEvaluation.outcome(
                Scalar.Outer.of((Scalar.Argument) operands.get(0)).evaluate(row, arguments));
    }
}
