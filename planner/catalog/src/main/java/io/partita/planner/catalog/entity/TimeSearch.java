package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.LooseTimes;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.implicit.TypedColumn;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

        /** An example for each form of the members' times that the view does not state. */
        public record OtherForms(Question question) implements Function<List<Item>, List<AttributeValue>> {
            @Override
            public List<AttributeValue> apply(List<Item> items) {
                return items.stream()
                        .filter(item -> question.of(item) != BY_FORMS)
                        .map(item -> TypedColumn.strip(question.typed()).evaluate(item, IN_UTC))
                        .flatMap(stored -> Stream.ofNullable(exampleOf(stored)))
                        .distinct()
                        .toList();
            }

            private static @Nullable AttributeValue exampleOf(AttributeValue stored) {
                AttributeValue form = StoredTime.formOf(stored);
                if (!(stored instanceof StringValue text)) {
                    return form;
                }
                return form instanceof StringValue example
                        ? TimeKeys.hasSeconds(text.value()) ? example : TimeForm.withoutSeconds(example)
                        : LooseTimes.exampleOf(text);
            }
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
