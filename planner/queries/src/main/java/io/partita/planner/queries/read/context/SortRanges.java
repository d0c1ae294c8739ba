package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.KeyCondition.SortCondition;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sort key ranges with their values filled in. The store refuses an empty string or binary in a key condition, but
 * it has its place in the order, below every key.
 */
final class SortRanges {
    private SortRanges() {}

    /** A range with its values: nothing, or a condition (null for everything). */
    record Filled(boolean isNothing, @Nullable SortCondition condition) {
        static final Filled NOTHING = new Filled(true, null);
        static final Filled EVERYTHING = new Filled(false, null);

        static Filled of(SortCondition condition) {
            return new Filled(false, condition);
        }
    }

    /**
     * The range.
     *
     * @param strict whether a value that does not have the type of the key is a mistake, or just matches nothing
     * @param takesEmpty whether a key can be empty
     * @throws QueryException TYPE_MISMATCH if it is a mistake
     */
    static Filled fill(
            KeyAttribute attribute,
            QueryRange.SortRange range,
            Arguments arguments,
            BooleanSupplier strict,
            boolean takesEmpty) {
        return fits(attribute, range, arguments) || strict.getAsBoolean()
                ? fill(attribute, range, arguments, takesEmpty)
                : Filled.NOTHING;
    }

    private static boolean fits(KeyAttribute attribute, QueryRange.SortRange range, Arguments arguments) {
        if (range instanceof QueryRange.Compare compare) {
            return KeyValues.fits(attribute, compare.value().evaluate(Row.EMPTY, arguments));
        } else if (range instanceof QueryRange.Between between) {
            return KeyValues.fits(attribute, between.low().evaluate(Row.EMPTY, arguments))
                    && KeyValues.fits(attribute, between.high().evaluate(Row.EMPTY, arguments));
        } else if (range instanceof QueryRange.BeginsWith beginsWith) {
            return attribute.type() != AttributeType.N
                    && KeyValues.fits(attribute, beginsWith.prefix().evaluate(Row.EMPTY, arguments));
        }
        throw new IllegalArgumentException("no sort key range: " + range);
    }

    private static Filled fill(
            KeyAttribute attribute, QueryRange.SortRange range, Arguments arguments, boolean takesEmpty) {
        if (range instanceof QueryRange.Compare compare) {
            AttributeValue value = value(attribute, compare.value(), arguments);
            return value == null ? Filled.NOTHING : compare(compare.comparator(), value, takesEmpty);
        } else if (range instanceof QueryRange.Between between) {
            AttributeValue low = value(attribute, between.low(), arguments);
            AttributeValue high = value(attribute, between.high(), arguments);
            return low == null || high == null ? Filled.NOTHING : between(low, high, takesEmpty);
        } else if (range instanceof QueryRange.BeginsWith beginsWith) {
            requireText(attribute);
            AttributeValue prefix = value(attribute, beginsWith.prefix(), arguments);
            return prefix == null ? Filled.NOTHING : beginsWith(prefix);
        }
        throw new IllegalArgumentException("no sort key range: " + range);
    }

    private static Filled compare(Comparator comparator, AttributeValue value, boolean takesEmpty) {
        if (takesEmpty || !KeyValidation.isEmpty(value)) {
            return Filled.of(new KeyCondition.Compare(comparator, value));
        }
        return comparator == Comparator.GREATER || comparator == Comparator.GREATER_OR_EQUAL
                ? Filled.EVERYTHING
                : Filled.NOTHING;
    }

    private static Filled between(AttributeValue low, AttributeValue high, boolean takesEmpty) {
        if (KeyValidation.isEmpty(low)) {
            return compare(Comparator.LESS_OR_EQUAL, high, takesEmpty);
        }
        return Values.compare(low, high) > 0 ? Filled.NOTHING : Filled.of(new KeyCondition.Between(low, high));
    }

    private static Filled beginsWith(AttributeValue prefix) {
        return KeyValidation.isEmpty(prefix) ? Filled.EVERYTHING : Filled.of(new KeyCondition.BeginsWith(prefix));
    }

    private static @Nullable AttributeValue value(KeyAttribute attribute, Scalar scalar, Arguments arguments) {
        AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
        if (value == null || value == NullValue.NULL) {
            return null;
        }
        KeyValues.requireType(attribute, value);
        return value;
    }

    private static void requireText(KeyAttribute attribute) {
        if (attribute.type() == AttributeType.N) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "begins_with needs a string or binary, and key " + attribute.name() + " is a number");
        }
    }
}
