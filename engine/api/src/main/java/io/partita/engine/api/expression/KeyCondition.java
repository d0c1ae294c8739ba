package io.partita.engine.api.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key condition of a query: one partition key value, and at most one condition on the sort key.
 * The attributes are those of the key schema of the table or index that is read.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Query.KeyConditionExpressions.html">Key
 * condition expressions</a>.
 *
 * @param partition the value of the first key attribute
 * @param further of a multi-attribute key, the values of the next attributes: the rest of the partition key, and any
 *     leading part of the sort key
 * @param sort the condition on the attribute after those, or null for none
 */
public record KeyCondition(
        AttributeValue partition,
        List<AttributeValue> further,
        @Nullable SortCondition sort) {
    public KeyCondition {
        further = List.copyOf(further);
    }

    public KeyCondition(AttributeValue partition, @Nullable SortCondition sort) {
        this(partition, List.of(), sort);
    }

    public static KeyCondition of(AttributeValue partition) {
        return new KeyCondition(partition, null);
    }

    /** The values that the first attributes of the key must have. */
    public List<AttributeValue> values() {
        return Stream.concat(Stream.of(partition), further.stream()).toList();
    }

    /** Whether an item has every attribute of the key, and values that meet this condition. */
    public boolean matches(KeySchema key, Item item) {
        int position = 0;
        for (KeySchema.KeyAttribute attribute : key.attributes()) {
            AttributeValue value = item.get(attribute.name());
            if (value == null || value.type() != attribute.type() || !allows(position++, value)) {
                return false;
            }
        }
        return true;
    }

    private boolean allows(int position, AttributeValue value) {
        if (position <= further.size()) {
            return value.equals(position == 0 ? partition : further.get(position - 1));
        }
        return sort == null || position > further.size() + 1 || sort.test(value);
    }

    /** A condition on the sort key; every value has the type of the sort key. */
    public sealed interface SortCondition {
        /** Whether a sort key value lies within. */
        boolean test(AttributeValue sort);
    }

    /** {@code =}, {@code <}, {@code <=}, {@code >} or {@code >=}; never {@code <>}. */
    public record Compare(Condition.Comparator comparator, AttributeValue value) implements SortCondition {
        public Compare {
            if (comparator == Condition.Comparator.NOT_EQUAL) {
                throw new IllegalArgumentException("<> is not a key condition");
            }
        }

        @Override
        public boolean test(AttributeValue sort) {
            int order = Values.compare(sort, value);
            return switch (comparator) {
                case EQUAL -> order == 0;
                case LESS -> order < 0;
                case LESS_OR_EQUAL -> order <= 0;
                case GREATER -> order > 0;
                case GREATER_OR_EQUAL -> order >= 0;
                case NOT_EQUAL -> throw new IllegalStateException("refused by the constructor");
            };
        }
    }

    /** Both bounds inclusive; matches nothing if low is above high. */
    public record Between(AttributeValue low, AttributeValue high) implements SortCondition {
        @Override
        public boolean test(AttributeValue sort) {
            return Values.compare(sort, low) >= 0 && Values.compare(sort, high) <= 0;
        }
    }

    /** Of a string or binary sort key. */
    public record BeginsWith(AttributeValue prefix) implements SortCondition {
        @Override
        public boolean test(AttributeValue sort) {
            return Values.beginsWith(sort, prefix);
        }
    }
}
