package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.PackedSqlValues;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A foreign key with both its tables. Values are compared as the columns of the parent compare them.
 *
 * @param referenced the columns of the parent
 * @param guard the unique constraint whose guards find the parent; null if the values have its primary key
 * @param times the referenced columns in which parent and child may have different kinds of a timestamp
 */
public record Reference(
        SqlTable child,
        ForeignKey key,
        SqlTable parent,
        KeyParts referenced,
        TableConstraint.@Nullable Unique guard,
        MixedTimes times) {

    /**
     * Resolves a foreign key against its parent.
     *
     * @throws QueryException INVALID_DEFINITION if the parent no longer has what the foreign key refers to
     */
    @SuppressWarnings("ReferenceEquality") // A table that was described again is another object.
    public static Reference of(SqlTable child, ForeignKey key, SqlTable parent) {
        return child.kept()
                .derived(
                        key.name(),
                        known -> known.child == child && known.key == key && known.parent == parent,
                        () -> resolve(child, key, parent));
    }

    private static Reference resolve(SqlTable child, ForeignKey key, SqlTable parent) {
        TableConstraint.Unique guard = null;
        boolean isByKey = !parent.primaryKey().isEmpty() && key.referenced().containsAll(parent.primaryKey());
        if (!isByKey) {
            Set<String> parts = key.referenced().stream().map(RuleText::ofName).collect(Collectors.toSet());
            guard = parent.rules().all(TableConstraint.Unique.class).stream()
                    .filter(unique -> unique.id() != TableConstraint.NO_GUARDS
                            && unique.condition() == null
                            && Set.copyOf(unique.parts()).equals(parts))
                    .findFirst()
                    .orElse(null);
        }
        if ((!isByKey && guard == null) || !parent.rowRules().columns().keySet().containsAll(key.referenced())) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "the foreign key \"" + key.name() + "\" of table \"" + child.name() + "\" refers to a key that \""
                            + parent.name() + "\" no longer has; drop the constraint, and add it again");
        }
        return new Reference(
                child, key, parent, parent.rowRules().key(key.referenced()), guard, times(child, key, parent));
    }

    private static MixedTimes times(SqlTable child, ForeignKey key, SqlTable parent) {
        List<String> mixed =
                new ArrayList<>(MixedTimes.of(parent, key.referenced()).columns());
        for (String own : MixedTimes.of(child, key.columns()).columns()) {
            String column = key.referenced().get(key.columns().indexOf(own));
            if (!mixed.contains(column)
                    && parent.rowRules().columns().get(column).type().isTimestamp()) {
                mixed.add(column);
            }
        }
        return new MixedTimes(mixed);
    }

    /** The values by which children may refer to a parent, one list for each spelling. */
    List<List<@Nullable AttributeValue>> valuesOfParent(Item row, Arguments arguments) {
        return times.spellings(row, arguments).stream()
                .map(referenced::known)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Whether two rows of the parent have equal values in the referenced columns. */
    boolean areEqual(Item one, @Nullable Item other, Arguments arguments) {
        List<@Nullable AttributeValue> values = referenced.known(other);
        if (values != null && times.isEmpty()) {
            return values.equals(referenced.known(one));
        }
        return values != null
                && valuesOfParent(one, arguments).contains(values)
                && times.areEqual(one, other, arguments);
    }

    boolean refersTo(@Nullable Item row, Item parentRow, Arguments arguments) {
        return row != null && areEqual(parentRow, asParent(row), arguments);
    }

    /** The referenced columns as the parent of a row has them. */
    Item asParent(Item row) {
        return renamed(row, key.columns(), key.referenced());
    }

    /** The columns of a child that refers to a parent. */
    Item asChild(Item parentRow) {
        return renamed(parentRow, key.referenced(), key.columns());
    }

    static Item renamed(Item row, List<String> from, List<String> to) {
        Map<String, AttributeValue> values = new HashMap<>();
        for (int i = 0; i < from.size(); i++) {
            AttributeValue value = row.get(from.get(i));
            if (value != null) {
                values.put(to.get(i), value);
            }
        }
        return Item.of(values);
    }

    /** The values by which a row of the child refers to a parent, or null if it refers to none. */
    public @Nullable List<@Nullable AttributeValue> valuesOfChild(@Nullable Item row) {
        return row == null ? null : referenced.known(asParent(row));
    }

    /** The item to read first for the parent of a row: the parent itself, or its guard. Null if no parent can have the values. */
    public @Nullable ItemId firstRead(Item row) {
        return firstReadOf(asParent(row));
    }

    private @Nullable ItemId firstReadOf(Item wanted) {
        if (guard != null) {
            return Guards.of(parent)
                    .guard(
                            guard,
                            KeyPart.values(
                                    parent.rowRules()
                                            .uniques()
                                            .get(guard.name())
                                            .parts(),
                                    wanted));
        }
        KeySchema schema = parent.definition().key();
        PrimaryKey found = new PrimaryKey(
                parent.rowRules().valueOf(schema.partition(), wanted),
                schema.sort() == null ? null : parent.rowRules().valueOf(schema.sort(), wanted));
        try {
            KeyValidation.check(schema, found);
            return new ItemId(parent.name(), found);
        } catch (StoreException noKey) {
            return null;
        }
    }

    /** The key of the table of {@link #firstRead}. */
    public KeySchema firstKey() {
        return guard == null ? parent.definition().key() : Guards.KEY;
    }

    /** The parent of a row that refers to one, or null if it is missing. */
    public @Nullable Item findParent(Item row, Function<ItemId, @Nullable Item> reader, Arguments arguments) {
        for (Item spelling : times.spellings(asParent(row), arguments)) {
            ItemId first = firstReadOf(spelling);
            Item found = first == null ? null : reader.apply(first);
            if (found != null && guard != null) {
                found = reader.apply(new ItemId(parent.name(), Guards.row(found)));
            }
            if (found != null && refersTo(row, found, arguments)) {
                return found;
            }
        }
        return null;
    }

    /** The condition that a parent is there, and has the values that it has now. */
    Condition unchanged(Item found) {
        KeySchema schema = parent.definition().key();
        List<Condition> conditions = new ArrayList<>(
                List.of(new Condition.Exists(Path.of(schema.partition().name()))));
        key.referenced().stream()
                .filter(column -> !schema.contains(column))
                .forEach(column -> conditions.add(Condition.equal(Path.of(column), found.get(column))));
        return conditions.size() == 1 ? conditions.get(0) : new Condition.And(conditions);
    }

    /** Where the children of a parent lie in their table, if the foreign key has no links. Null if there can be none. */
    @Nullable
    KeyCondition childRange(Item found) {
        Item wanted = asChild(found);
        KeySchema schema = child.definition().key();
        AttributeValue partition = child.rowRules().valueOf(schema.partition(), wanted);
        KeyAttribute sort = schema.sort();
        if (partition.type() != schema.partition().type()
                || KeyValidation.isEmpty(partition)
                || ItemSize.of(partition) > KeyValidation.MAX_PARTITION_KEY_BYTES) {
            return null;
        } else if (key.columns().size() == 1 || sort == null || !Hidden.isName(sort.name())) {
            return key.columns().size() == 1 || sort == null || KeyValidation.isEmpty(wanted.get(sort.name()))
                    ? KeyCondition.of(partition)
                    : new KeyCondition(
                            partition, new KeyCondition.Compare(Condition.Comparator.EQUAL, wanted.get(sort.name())));
        }
        PackedBytes prefix = PackedSqlValues.begin()
                .addAll(KeyPart.values(
                        child.rowRules()
                                .primary()
                                .parts()
                                .subList(1, key.columns().size()),
                        wanted));
        return new KeyCondition(partition, new KeyCondition.Between(prefix.low(), prefix.high()));
    }
}
