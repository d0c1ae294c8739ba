package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.KeyCondition.SortCondition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.plans.path.QueryRange.Times;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeKeys.TextRange;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ranges of dates and times as the ranges of text in which keys name them. */
final class TimeRanges {
    private TimeRanges() {}

    /**
     * The conditions, which no key satisfies two of; none if nothing can lie in the range.
     *
     * @param hasOffsets whether the keys may be written with any offset
     */
    static List<SortCondition> of(Times range, boolean hasOffsets, Arguments arguments) {
        String low = text(range.low(), arguments);
        String high = text(range.high(), arguments);
        boolean isKnown = (range.low() == null || low != null) && (range.high() == null || high != null);
        if (!isKnown || (low != null && high != null && low.compareTo(high) > 0)) {
            return List.of();
        }
        List<SortCondition> conditions = new ArrayList<>();
        List<TextRange> texts = hasOffsets && range.type() == SqlType.TIMESTAMP
                ? TimeKeys.rangesWithOffsets(low, high, arguments)
                : TimeKeys.ranges(low, high, range.type(), arguments);
        for (TextRange text : texts) {
            AttributeValue last = AttributeValue.of(text.high());
            conditions.add(
                    text.low().isEmpty()
                            ? new KeyCondition.Compare(Comparator.LESS_OR_EQUAL, last)
                            : new KeyCondition.Between(AttributeValue.of(text.low()), last));
        }
        return conditions;
    }

    private static @Nullable String text(@Nullable Scalar bound, Arguments arguments) {
        return bound != null && bound.evaluate(Row.EMPTY, arguments) instanceof StringValue text ? text.value() : null;
    }
}
