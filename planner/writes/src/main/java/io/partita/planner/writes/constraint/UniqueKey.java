package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The primary key or a unique constraint of a table. Each spelling of a value has a place: the item of the row, or its guard.
 *
 * @param constraint null for the primary key
 */
public record UniqueKey(SqlTable table, TableConstraint.@Nullable Unique constraint, MixedTimes times) {
    public static UniqueKey primary(SqlTable table) {
        return new UniqueKey(table, null, MixedTimes.of(table, table.primaryKey()));
    }

    /** The unique constraints that have guards. */
    public static Stream<UniqueKey> guarded(SqlTable table) {
        return table.rules().all(TableConstraint.Unique.class).stream()
                .filter(unique -> unique.id() != TableConstraint.NO_GUARDS)
                .map(unique -> new UniqueKey(
                        table,
                        unique,
                        MixedTimes.of(
                                table,
                                table.rowRules().uniques().get(unique.name()).columns())));
    }

    public String name() {
        return constraint == null ? TableKeys.keyName(table.definition()) : constraint.name();
    }

    /** The parts of a unique constraint. */
    KeyParts parts() {
        return table.rowRules().uniques().get(name());
    }

    /** The key of the table that has the places. */
    public KeySchema schema() {
        return constraint == null ? table.definition().key() : Guards.KEY;
    }

    /** The place of a row's value as it is spelt, or null if the row has no value. */
    @Nullable
    ItemId place(@Nullable Item row) {
        if (constraint == null) {
            return row == null
                    ? null
                    : new ItemId(
                            table.name(),
                            KeyValues.of(schema(), table.rowRules().complete(row)));
        }
        List<@Nullable AttributeValue> values = parts().known(row);
        return values == null ? null : Guards.of(table).guard(constraint, values);
    }

    /** The places of the other spellings of a row's value. */
    public List<ItemId> otherPlaces(Item row, Arguments arguments) {
        return times.isEmpty()
                ? List.of()
                : times.spellings(row, arguments).stream()
                        .map(this::place)
                        .distinct()
                        .skip(1)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** The row whose value is in the place of a row's value, or null. A guard counts only if its row still has the value. */
    @Nullable
    Item occupant(Item row, Function<ItemId, @Nullable Item> reader) {
        ItemId place = place(row);
        Item found = place == null ? null : reader.apply(place);
        if (found == null || constraint == null) {
            return found;
        }
        Item named = reader.apply(new ItemId(table.name(), Guards.row(found)));
        return Objects.equals(parts().known(row), parts().known(named)) ? named : null;
    }

    /** The stored rows that have the value of a row, in any spelling. */
    Stream<Item> holders(Item row, Function<ItemId, @Nullable Item> reader, Arguments arguments) {
        return times.spellings(row, arguments).stream()
                .map(spelling -> occupant(spelling, reader))
                .filter(found -> found != null && times.areEqual(found, row, arguments));
    }

    /** Whether a row with another primary key has the value of a row. */
    boolean isHeldByAnother(Item row, Function<ItemId, @Nullable Item> reader, Arguments arguments) {
        return holders(row, reader, arguments).anyMatch(holder -> !isSameRow(holder, row));
    }

    /** Whether the value of a row is also stored in one of its other places. */
    public boolean isSpeltOtherwise(Item row, Function<ItemId, @Nullable Item> reader, Arguments arguments) {
        ItemId own = place(row);
        return isHeldByAnother(row, id -> id.equals(own) ? null : reader.apply(id), arguments);
    }

    boolean isSameRow(Item one, Item other) {
        KeySchema key = table.definition().key();
        return KeyValues.of(key, one).equals(KeyValues.of(key, other));
    }

    public QueryException duplicate(Item row) {
        return constraint == null
                ? WriteKeys.duplicate(table, row)
                : ConstraintErrors.duplicate(table, name(), parts(), row);
    }
}
