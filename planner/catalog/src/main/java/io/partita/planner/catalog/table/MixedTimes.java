package io.partita.planner.catalog.table;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a key that may hold both local times and instants. In Berlin, {@code 2024-06-01T12:00:00} and {@code
 * 2024-06-01T10:00:00.000Z} are equal, but have different bytes. Packed keys and guards leave out the kind, so there
 * {@code 12:00:00} and {@code 12:00:00.000Z} have the same bytes, but are not equal.
 */
public record MixedTimes(List<String> columns) {
    /** Those among some columns of a table; null stands for an expression. */
    public static MixedTimes of(SqlTable table, List<@Nullable String> names) {
        List<String> mixed = new ArrayList<>();
        for (Column column : table.columns()) {
            if (isMixed(table, column) && names.contains(column.name())) {
                mixed.add(column.name());
            }
        }
        return new MixedTimes(mixed);
    }

    /** Whether the primary key of a table has such a column. */
    public static boolean areInKeyOf(SqlTable table) {
        for (Column column : table.columns()) {
            if ((column.origin() == Column.Origin.PARTITION_KEY || column.origin() == Column.Origin.SORT_KEY)
                    && isMixed(table, column)) {
                return true;
            }
        }
        return false;
    }

    /** No column of a document table counts, because its keys are their bytes. */
    private static boolean isMixed(SqlTable table, Column column) {
        return column.type() != column.type().general()
                && TableTraits.writtenAs(column.type(), table.definition()) == SqlType.TIMESTAMP;
    }

    public boolean isEmpty() {
        return columns.isEmpty();
    }

    /** A row, and after it each equal row that has the other kind in some of these columns. */
    public List<Item> spellings(Item row, Arguments arguments) {
        List<Item> spellings = new ArrayList<>(List.of(row));
        for (String column : columns) {
            AttributeValue other = TimeValues.otherKind(row.get(column), arguments);
            for (Item known : other == null ? List.<Item>of() : List.copyOf(spellings)) {
                Map<String, AttributeValue> attributes = new HashMap<>(known.attributes());
                attributes.put(column, other);
                spellings.add(Item.of(attributes));
            }
        }
        return spellings;
    }

    /** Whether two rows have times in these columns that are equal in the session, or both have none. */
    public boolean areEqual(Item one, Item other, Arguments arguments) {
        return columns.stream().allMatch(column -> {
            AttributeValue left = one.get(column);
            AttributeValue right = other.get(column);
            return (!Truth.isKnown(left) || !Truth.isKnown(right))
                    ? Truth.isKnown(left) == Truth.isKnown(right)
                    : TimeValues.ordered(left, arguments).equals(TimeValues.ordered(right, arguments));
        });
    }
}
