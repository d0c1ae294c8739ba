package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.row.PackedSqlValues;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a table, bound: what follows for one row without a look at any other. Safe to share between threads.
 *
 * @param primary the columns of the primary key; none in a table without one
 * @param packed by the names of their attributes
 * @param uniques the enforced ones, by name
 * @param checks the conditions of the enforced ones, by name
 * @param fullMatches the checks that stand for MATCH FULL of a foreign key
 * @param generated the stored value of each generated column
 * @param columns each declared column as a part
 * @param rowIds null unless the table has no primary key
 */
public record RowRules(
        String table,
        KeyParts primary,
        Map<String, KeyParts> packed,
        Map<String, KeyParts> uniques,
        Map<String, Scalar> checks,
        Set<String> fullMatches,
        Map<String, Scalar> generated,
        Map<String, KeyPart> columns,
        @Nullable Supplier<AttributeValue> rowIds) {

    /** Those of a table that has none. */
    public static final RowRules NONE = new RowRules(
            "", new KeyParts(List.of(), null), Map.of(), Map.of(), Map.of(), Set.of(), Map.of(), Map.of(), null);

    /** Some columns as a key. */
    public KeyParts key(List<String> names) {
        return new KeyParts(names.stream().map(columns::get).toList(), null);
    }

    /**
     * A row with its generated columns and hidden attributes. It keeps the row id that it has.
     *
     * @throws QueryException if its primary key is too long, or an expression of an index fails
     */
    public Item complete(Item given) {
        Item row = generate(given);
        if (packed.isEmpty() && rowIds == null) {
            return row;
        } else if (row instanceof ShapedItem shaped && shaped.shape().size() + packed.size() < ItemShape.MAX_NAMES) {
            ShapedItem keyed = shaped;
            for (String attribute : packed.keySet()) {
                keyed = keyed.with(attribute, hiddenKey(attribute, row));
            }
            return rowIds != null && row.get(PackedKey.ROW_ID) == null
                    ? keyed.with(PackedKey.ROW_ID, rowIds.get())
                    : keyed;
        }
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        packed.forEach((attribute, key) ->
                attributes.compute(attribute, (name, old) -> key.covers(row) ? pack(attribute, key, row) : null));
        if (rowIds != null) {
            attributes.computeIfAbsent(PackedKey.ROW_ID, absent -> rowIds.get());
        }
        return Item.of(attributes);
    }

    /** The value of one hidden attribute in a row that has its generated columns, or null if it has none. It fails as {@link #complete} does. */
    public @Nullable AttributeValue hiddenKey(String attribute, Item row) {
        KeyParts key = packed.get(attribute);
        return key.covers(row) ? pack(attribute, key, row) : null;
    }

    /** Returns a changed row without the values that were generated for it before, so that they go when their inputs do. */
    public Item withoutGenerated(Item changed, @Nullable Item before) {
        if (generated.isEmpty() || before == null) {
            return changed;
        }
        Map<String, AttributeValue> attributes = new HashMap<>(changed.attributes());
        generated.forEach((column, value) -> {
            if (((Generating) ((Scalar.Call) value).function())
                    .inputs().stream().anyMatch(input -> before.get(input) != null)) {
                attributes.remove(column);
            }
        });
        return Item.of(attributes);
    }

    /** A row with the values that its generated columns have to have. */
    public Item generate(Item row) {
        if (generated.isEmpty()) {
            return row;
        }
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        generated.forEach(
                (column, value) -> attributes.compute(column, (name, old) -> value.evaluate(row, KeyPart.arguments())));
        return Item.of(attributes);
    }

    /**
     * The same for a row of a statement. It may bring the right values along, as an exported row does.
     *
     * @throws QueryException GENERATED_COLUMN if it has others
     */
    public Item generateFor(Item given) {
        Item row = generate(given);
        for (String column : generated.keySet()) {
            if (Truth.isKnown(given.get(column)) && !given.get(column).equals(row.get(column))) {
                throw takesNoValue(column, Position.NONE);
            }
        }
        return row;
    }

    /** The refusal of a value for a generated column. */
    public static QueryException takesNoValue(String column, Position position) {
        return new QueryException(
                QueryErrorCode.GENERATED_COLUMN,
                "column \"" + column + "\" is generated and takes no value; leave it out, or write DEFAULT",
                position);
    }

    /** The order of a table's own key is exact, so that has to fit. */
    private AttributeValue pack(String attribute, KeyParts key, Item row) {
        PackedBytes bytes = PackedSqlValues.begin().addAll(KeyPart.values(key.parts(), row));
        if (bytes.length() > PackedBytes.LIMIT && attribute.equals(PackedKey.SORT)) {
            throw new QueryException(
                    QueryErrorCode.VALUE_TOO_LARGE,
                    "the columns after the first in the primary key of table \"" + table + "\" take " + bytes.length()
                            + " bytes, and the limit is " + PackedBytes.LIMIT + "; shorten them");
        }
        return bytes.key();
    }

    /** The value that a key attribute has in a row, or null if the row does not settle it. */
    public @Nullable AttributeValue valueOf(KeyAttribute attribute, Item row) {
        KeyParts key = packed.get(attribute.name());
        return key == null ? row.get(attribute.name()) : PackedSqlValues.of(KeyPart.values(key.parts(), row));
    }

    /**
     * Checks a row.
     *
     * @throws QueryException CHECK_VIOLATION
     */
    public void check(Item row, Arguments arguments) {
        for (String name : checks.keySet()) {
            QueryException violation = violation(name, row, arguments);
            if (violation != null) {
                throw violation;
            }
        }
    }

    /** The error of a row for which a CHECK is false, or null. A condition that is unknown passes. */
    public @Nullable QueryException violation(String name, Item row, Arguments arguments) {
        Scalar condition = checks.get(name);
        if (AttributeValue.of(false).equals(condition.evaluate(row, arguments))) {
            String values = AttributePaths.of(List.of(condition)).attributes().stream()
                    .map(column -> RuleText.ofName(column) + " = " + KeyPart.describe(row.get(column)))
                    .collect(Collectors.joining(", "));
            if (fullMatches.contains(name)) {
                return new QueryException(
                                QueryErrorCode.FOREIGN_KEY_VIOLATION,
                                "the foreign key \"" + name + "\" of table \"" + table
                                        + "\" is MATCH FULL, so all its columns are NULL or none: " + values)
                        .breaking(BrokenConstraint.ofForeignKey(
                                name, table, "MATCH FULL does not allow mixing of null and nonnull key values."));
            }
            return new QueryException(
                            QueryErrorCode.CHECK_VIOLATION,
                            "the check constraint \"" + name + "\" of table \"" + table + "\" is false for "
                                    + (values.isEmpty() ? "every row" : values))
                    .breaking(name, table);
        }
        return null;
    }

    /** The function of a generated column. */
    public interface Generating extends ScalarFunction {
        /** In a document table, the attributes that its expression reads. */
        Set<String> inputs();
    }

    public RowRules with(Scalar.Call check) {
        Map<String, Scalar> more = new LinkedHashMap<>(checks);
        more.put(check.function().toString(), check);
        return new RowRules(table, primary, packed, uniques, more, fullMatches, generated, columns, rowIds);
    }
}
