package io.partita.planner.queries.read.order;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.type.SqlType;
import org.jspecify.annotations.Nullable;

/**
 * A remainder that only bounds one date or time. Nearly all items of a range lie well within such bounds, which is
 * quicker to see than to evaluate the remainder.
 *
 * @param low as times are compared, or empty
 * @param high the same, or null
 */
public record TimeWindow(
        String attribute,
        SqlType type,
        String low,
        @Nullable String high) {
    /** The window of a remainder whose times are {@linkplain TimeValues#settled settled}, or null if it says more. */
    public static @Nullable TimeWindow of(Scalar remainder) {
        TimeWindow window = null;
        for (Scalar conjunct : PredicateSimplifier.conjunctsOf(remainder)) {
            SqlType type = KeyTerm.time(conjunct);
            KeyTerm term = type == null ? null : KeyTerm.of(conjunct);
            if (term == null) {
                return null;
            }
            window = window == null ? new TimeWindow(term.attribute(), type, "", null) : window;
            window = window.attribute.equals(term.attribute()) && window.type == type ? window.and(term) : null;
            if (window == null) {
                return null;
            }
        }
        return window;
    }

    private @Nullable TimeWindow and(KeyTerm term) {
        if (term instanceof KeyTerm.Interval interval) {
            TimeWindow above = and(interval.low(), true);
            return above == null ? null : above.and(interval.high(), false);
        }
        return term instanceof KeyTerm.Bound bound ? and(bound.value(), bound.isLower()) : null;
    }

    private @Nullable TimeWindow and(Scalar bound, boolean isLower) {
        if (!(KnownValues.CONSTANTS.value(bound) instanceof StringValue time)
                || (isLower ? !low.isEmpty() : high != null)) {
            return null;
        }
        return new TimeWindow(attribute, type, isLower ? time.value() : low, isLower ? high : time.value());
    }

    /** Whether a value of the attribute lies strictly between the bounds. */
    public boolean surrounds(@Nullable AttributeValue value, Arguments arguments) {
        return value instanceof StringValue stored
                && TimeValues.comparable(stored, type, arguments) instanceof StringValue time
                && time.value().compareTo(low) > 0
                && (high == null || time.value().compareTo(high) < 0);
    }
}
