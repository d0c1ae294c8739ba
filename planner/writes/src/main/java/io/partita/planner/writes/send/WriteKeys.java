package io.partita.planner.writes.send;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of items that are written. */
public final class WriteKeys {
    private WriteKeys() {}

    public static KeySchema schema(SqlTable table) {
        return table.description().definition().key();
    }

    /**
     * Requires that the item has the key of its table.
     *
     * @throws QueryException NULL_KEY or TYPE_MISMATCH
     */
    public static void require(SqlTable table, Item item) {
        for (KeyAttribute attribute : schema(table).attributes()) {
            AttributeValue value = item.get(attribute.name());
            if (Hidden.isName(attribute.name())) {
                continue;
            }
            if (value == null || value.type() == AttributeType.NULL) {
                throw new QueryException(
                        QueryErrorCode.NULL_KEY,
                        "table \"" + table.name() + "\" needs a value for its key attribute \"" + attribute.name()
                                + "\", a " + attribute.type().words() + ", and the item has "
                                + (value == null ? "none" : "NULL"));
            } else if (value.type() != attribute.type()) {
                throw KeyValues.wrongType(attribute, value);
            }
        }
    }

    /**
     * Requires that the index keys which the rules of a view have made fit their indexes. The store would name neither the item nor the rule.
     *
     * @throws QueryException TYPE_MISMATCH
     */
    public static void requireIndexTypes(SqlTable table, Item item) {
        for (IndexDefinition index : table.definition().indexes()) {
            for (KeyAttribute key : index.key().attributes()) {
                AttributeValue value = item.get(key.name());
                if (Truth.isKnown(value)
                        && value.type() != key.type()
                        && table.entity().makes(key.name())) {
                    throw new QueryException(
                            QueryErrorCode.TYPE_MISMATCH,
                            "the index \"" + index.name() + "\" needs a "
                                    + key.type().words() + " in \"" + key.name()
                                    + "\", but the rule of the view "
                                    + table.entity().rules().view() + " gives "
                                    + ScalarText.of(value) + " for the item " + ofRow(table, item)
                                    + "; correct the value, or convert it in the rule with CAST");
                }
            }
        }
    }

    public static Condition exists(SqlTable table) {
        return new Condition.Exists(Path.of(schema(table).partition().name()));
    }

    public static Condition notExists(SqlTable table) {
        return new Condition.NotExists(Path.of(schema(table).partition().name()));
    }

    /** As messages say it: {@code customer = 'a', day = '2024-05-17'}. */
    static String text(SqlTable table, @Nullable AttributeValue partition, @Nullable AttributeValue sort) {
        KeySchema schema = schema(table);
        String text = schema.partition().name() + " = " + ScalarText.of(partition);
        return schema.sort() == null ? text : text + ", " + schema.sort().name() + " = " + ScalarText.of(sort);
    }

    public static String text(SqlTable table, PrimaryKey key) {
        return text(table, key.partition(), key.sort());
    }

    /** The error of a row whose primary key another one has. */
    public static QueryException duplicate(SqlTable table, Item row) {
        String name = TableKeys.keyName(table.definition());
        return new QueryException(
                        QueryErrorCode.DUPLICATE_KEY,
                        "Duplicate primary key exists in table \"" + table.name() + "\": " + values(table, row)
                                + (table.isSqlTable() ? ", against the constraint \"" + name + "\"" : ""))
                .breaking(new BrokenConstraint(
                        name,
                        table.name(),
                        table.primaryKey(),
                        table.primaryKey().stream()
                                .map(column -> Objects.requireNonNullElse(row.get(column), AttributeValue.nullValue()))
                                .toList()));
    }

    /** The primary key as a message shows it; empty if the row lacks a part of it, or if the table declares none. */
    public static String ofRow(SqlTable table, Item row) {
        return table.primaryKey().stream().anyMatch(column -> row.get(column) == null || Hidden.isName(column))
                ? ""
                : values(table, row);
    }

    private static String values(SqlTable table, Item row) {
        return table.primaryKey().stream()
                .map(column -> column + " = " + ScalarText.of(row.get(column)))
                .collect(Collectors.joining(", "));
    }

    /** That an attribute is as an item has it. */
    public static Condition unchanged(String attribute, Item item) {
        AttributeValue value = item.get(attribute);
        Path path = Path.of(attribute);
        return value == null ? new Condition.NotExists(path) : Condition.equal(path, value);
    }
}
