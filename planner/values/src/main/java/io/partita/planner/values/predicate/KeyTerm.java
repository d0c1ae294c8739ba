package io.partita.planner.values.predicate;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A conjunct in the form that a key condition has: a top-level attribute against constants. Of a date or time, which is
 * compared as such, the constants are those by which it is compared: see {@link #time}.
 */
public sealed interface KeyTerm {

    String attribute();

    /** Equal to one of the values. */
    public record Equality(String attribute, List<Scalar> values) implements KeyTerm {}

    /** Below or above a value. */
    public record Bound(String attribute, Comparator comparator, Scalar value) implements KeyTerm {
        public boolean isLower() {
            return comparator == Comparator.GREATER || comparator == Comparator.GREATER_OR_EQUAL;
        }

        public boolean isInclusive() {
            return comparator == Comparator.GREATER_OR_EQUAL || comparator == Comparator.LESS_OR_EQUAL;
        }
    }

    /** Between two values, inclusive. */
    record Interval(String attribute, Scalar low, Scalar high) implements KeyTerm {}

    /**
     * A string that begins so.
     *
     * @param exact whether the conjunct says no more than this; a LIKE may
     */
    record Prefix(String attribute, Scalar prefix, boolean exact) implements KeyTerm {}

    /** The conjunct in this form, or null if it does not have it. */
    static @Nullable KeyTerm of(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return null;
        }
        if (function == ScalarFunctions.OR) {
            return anyOf(call.operands());
        }
        String name = attribute(
                function == ScalarFunctions.LIKE
                        ? StoredValue.stripText(call.operands().get(0))
                        : call.operands().get(0));
        if (name == null) {
            return null;
        }
        List<Scalar> values = call.operands().subList(1, call.operands().size());
        if (values.isEmpty() || !values.stream().allMatch(Scalar::isConstant)) {
            return null;
        }
        return switch (function) {
            case EQUAL, EQUAL_EXACT, IN, IN_EXACT -> new Equality(name, values);
            case LESS -> new Bound(name, Comparator.LESS, values.get(0));
            case LESS_OR_EQUAL -> new Bound(name, Comparator.LESS_OR_EQUAL, values.get(0));
            case GREATER -> new Bound(name, Comparator.GREATER, values.get(0));
            case GREATER_OR_EQUAL -> new Bound(name, Comparator.GREATER_OR_EQUAL, values.get(0));
            case BETWEEN -> new Interval(name, values.get(0), values.get(1));
            case BEGINS_WITH -> new Prefix(name, values.get(0), true);
            case LIKE -> LikeText.prefixTerm(name, values);
            default -> null;
        };
    }

    private static @Nullable String attribute(Scalar operand) {
        Scalar read = ofTime(operand) == null
                ? operand
                : ((Scalar.Call) operand).operands().get(0);
        return read instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()
                ? attribute.path().attribute()
                : null;
    }

    /** The type as which a conjunct compares an attribute, if it is a date or time, or null. */
    static @Nullable SqlType time(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call call) || call.operands().isEmpty()) {
            return null;
        }
        Scalar first = call.operands().get(0);
        return call.function() == ScalarFunctions.OR ? time(first) : ofTime(first);
    }

    private static @Nullable SqlType ofTime(Scalar operand) {
        return operand instanceof Scalar.Call call
                        && call.function() == ScalarFunctions.TIME_ORDER
                        && call.operands().get(1) instanceof Scalar.Constant constant
                        && constant.value() instanceof StringValue type
                        && !type.value().equals(SqlType.INTERVAL.name())
                ? SqlType.valueOf(type.value()).general()
                : null;
    }

    /** Alternatives of one attribute, each by equality, are one equality: {@code a = 1 OR a IN (2, 3)}. */
    private static @Nullable Equality anyOf(List<Scalar> alternatives) {
        List<Scalar> values = new ArrayList<>();
        String attribute = null;
        for (Scalar alternative : alternatives) {
            if (!(of(alternative) instanceof Equality equality)
                    || (attribute != null && !attribute.equals(equality.attribute()))
                    || time(alternative) != time(alternatives.get(0))) {
                return null;
            }
            attribute = equality.attribute();
            values.addAll(equality.values());
        }
        return attribute == null ? null : new Equality(attribute, values);
    }
}
