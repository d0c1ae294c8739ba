package io.partita.engine.api.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A range of the entries of an ordered table or index, and the direction in which it is read. Entries are ordered by
 * the attributes of their key, and then by the other attributes of the table's key. NULL comes after every value.
 *
 * <p>In an index on {@code (status, day)} of a table with the key {@code id}, the range from {@code before("open")} to
 * {@code before("open", 7, 120)} has the open rows with {@code (day, id) < (7, 120)}.
 *
 * @param from the low end, whatever the direction; the range is empty unless it is below the high end
 */
public record OrderedRange(Bound from, Bound to, boolean ascending) {

    /** All entries, ascending. */
    public static final OrderedRange ALL = new OrderedRange(Bound.FIRST, Bound.LAST, true);

    /** Where a bound lies beside the entries that begin with its values. The names are part of the protocol. */
    public enum Side {
        BEFORE,
        AFTER,
        /** After them, where the last value is only the beginning of a string or binary. */
        AFTER_PREFIX
    }

    /**
     * A place between two entries.
     *
     * @param values of the first attributes; each is NULL or has the type of its attribute
     */
    public record Bound(List<AttributeValue> values, Side side) {

        public static final Bound FIRST = before(List.of());
        public static final Bound LAST = after(List.of());

        public Bound {
            values = List.copyOf(values);
            AttributeType last =
                    values.isEmpty() ? null : values.get(values.size() - 1).type();
            if (side == Side.AFTER_PREFIX && last != AttributeType.S && last != AttributeType.B) {
                throw new IllegalArgumentException("a prefix is a string or binary");
            }
        }

        public static Bound before(List<AttributeValue> values) {
            return new Bound(values, Side.BEFORE);
        }

        public static Bound after(List<AttributeValue> values) {
            return new Bound(values, Side.AFTER);
        }

        public static Bound afterPrefix(List<AttributeValue> values) {
            return new Bound(values, Side.AFTER_PREFIX);
        }

        /** How many of its values are more than a beginning. */
        private int wholeValues() {
            return values.size() - (side == Side.AFTER_PREFIX ? 1 : 0);
        }

        private boolean isBefore(List<AttributeValue> entry) {
            int whole = wholeValues();
            int order = compare(values.subList(0, whole), entry);
            if (order == 0 && side == Side.AFTER_PREFIX && !Values.beginsWith(entry.get(whole), values.get(whole))) {
                order = compare(values, entry);
            }
            return order == 0 ? side == Side.BEFORE : order < 0;
        }
    }

    /**
     * The entries that begin with some values, ascending.
     *
     * @param next the condition on the attribute after those, which NULL never meets; or null for none
     */
    public static OrderedRange of(List<AttributeValue> equal, KeyCondition.@Nullable SortCondition next) {
        if (next instanceof KeyCondition.Compare compare) {
            return comparing(equal, compare);
        } else if (next instanceof KeyCondition.Between between) {
            return new OrderedRange(
                    Bound.before(with(equal, between.low())), Bound.after(with(equal, between.high())), true);
        } else if (next instanceof KeyCondition.BeginsWith begins) {
            List<AttributeValue> prefix = with(equal, begins.prefix());
            return new OrderedRange(Bound.before(prefix), Bound.afterPrefix(prefix), true);
        }
        return new OrderedRange(Bound.before(equal), Bound.after(equal), true);
    }

    private static OrderedRange comparing(List<AttributeValue> equal, KeyCondition.Compare compare) {
        OrderedRange all = notNull(equal);
        List<AttributeValue> values = with(equal, compare.value());
        return switch (compare.comparator()) {
            case EQUAL -> of(values, null);
            case LESS -> new OrderedRange(all.from, Bound.before(values), true);
            case LESS_OR_EQUAL -> new OrderedRange(all.from, Bound.after(values), true);
            case GREATER -> new OrderedRange(Bound.after(values), all.to, true);
            case GREATER_OR_EQUAL -> new OrderedRange(Bound.before(values), all.to, true);
            case NOT_EQUAL -> throw new IllegalStateException("refused by the constructor");
        };
    }

    /** The entries that begin with some values and whose next attribute is not NULL, ascending. */
    public static OrderedRange notNull(List<AttributeValue> equal) {
        return new OrderedRange(Bound.before(equal), Bound.before(with(equal, AttributeValue.NullValue.NULL)), true);
    }

    private static List<AttributeValue> with(List<AttributeValue> values, AttributeValue last) {
        List<AttributeValue> all = new ArrayList<>(values);
        all.add(last);
        return all;
    }

    /** The same entries in the other direction. */
    public OrderedRange reversed() {
        return new OrderedRange(from, to, !ascending);
    }

    /** The first values of both bounds, as far as they are equal. Every entry of the range begins with them. */
    private List<AttributeValue> commonValues() {
        int most = Math.min(from.wholeValues(), to.wholeValues());
        int common = 0;
        while (common < most && from.values.get(common).equals(to.values.get(common))) {
            common++;
        }
        return from.values.subList(0, common);
    }

    /** The item collection of a key that has all entries of the range, or null if there may be several, or NULL. */
    public @Nullable KeyCondition collection(KeySchema key) {
        List<AttributeValue> common = commonValues();
        int count = key.partitions().size();
        return common.size() < count || common.subList(0, count).contains(AttributeValue.nullValue())
                ? null
                : new KeyCondition(common.get(0), common.subList(1, count), null);
    }

    /** Whether the entry with these values of all ordering attributes lies within. */
    public boolean contains(List<AttributeValue> entry) {
        return from.isBefore(entry) && !to.isBefore(entry);
    }

    /** The ascending order of two entries, by as many values as the first one has. */
    public static int compare(List<AttributeValue> left, List<AttributeValue> right) {
        for (int i = 0; i < left.size(); i++) {
            boolean isLeftNull = left.get(i).type() == AttributeType.NULL;
            boolean isRightNull = right.get(i).type() == AttributeType.NULL;
            int order = isLeftNull || isRightNull
                    ? Boolean.compare(isLeftNull, isRightNull)
                    : Values.compare(left.get(i), right.get(i));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
