package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.implicit.TypedColumn;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** How a key can be searched for the times of a typed column, if some members have other forms than their view states. */
public enum TimeSearch {
    BY_FORMS,
    /** By a range that admits all offsets. The key has another order than the times. */
    WITH_ANY_OFFSET,
    /** The keys of some times sort anywhere. */
    NOT_AT_ALL;

    /**
     * Finds the search that reaches the times of some items.
     *
     * @param members the conditions of the view
     * @param typed a call of {@link TypedColumn}
     */
    public record Question(List<Scalar> members, Scalar typed) implements Function<List<Item>, TimeSearch> {
        private static final Arguments IN_UTC = new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC);

        @Override
        public TimeSearch apply(List<Item> items) {
            return items.stream().map(this::of).max(Comparator.naturalOrder()).orElse(BY_FORMS);
        }

        private TimeSearch of(Item item) {
            TypedColumn column = Objects.requireNonNull(TypedColumn.of(typed));
            try {
                AttributeValue stored = TypedColumn.strip(typed).evaluate(item, IN_UTC);
                if (!Truth.isKnown(stored)
                        || StoredTime.isIn(column.forms(), stored)
                        || column.tryConvert(stored, IN_UTC) == null
                        || !members.stream().allMatch(member -> member.isTrue(item, IN_UTC))) {
                    return BY_FORMS;
                }
                boolean isUsualText = stored.type() == AttributeType.S
                        && column.forms().get(0).type() == AttributeType.S
                        && StoredTime.formOf(stored) != null;
                return isUsualText && column.resultType().isTimestamp() ? WITH_ANY_OFFSET : NOT_AT_ALL;
            } catch (QueryException unreadable) {
                // A statement that reads this item fails too.
                return BY_FORMS;
            }
        }
    }
}
