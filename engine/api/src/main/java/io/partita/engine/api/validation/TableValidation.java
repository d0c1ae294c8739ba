package io.partita.engine.api.validation;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.VectorIndex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The limits of tables and indexes. The name of a table or index may be shorter than the service has it, which wants three
 * characters: the server checks that for its protocol.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_CreateTable.html">CreateTable</a>;
 * texts as the service answers them, where they are known.
 */
public final class TableValidation {
    /** The most local indexes of a table. */
    public static final int MAX_LOCAL_INDEXES = 5;

    /** The most global indexes of a table. */
    public static final int MAX_GLOBAL_INDEXES = 20;

    /** The same for a SQL table that only Partita's engine can hold. */
    private static final int MAX_SQL_INDEXES = 100;

    /** The most attributes of the partition key of a global index, and of its sort key. */
    public static final int MAX_KEY_PARTS = 4;

    /** The most attributes that the indexes of a table include by name, all together. */
    public static final int MAX_INCLUDED_ATTRIBUTES = 100;

    /** The most bytes of a schema record. With its key, it fits into an item. */
    public static final int MAX_SCHEMA_BYTES = 380 * 1024;

    private static final int MIN_INDEX_NAME_LENGTH = 1;
    private static final int MAX_NAME_LENGTH = 255;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]+");
    private static final String INVALID = "One or more parameter values were invalid: ";

    private TableValidation() {}

    /**
     * Checks a table that is to be created, or that an index is to be added to.
     *
     * @throws StoreException VALIDATION
     */
    public static void check(TableDefinition table) {
        checkTableName(ForkName.tableOf(table.name()));
        checkKey(table.key(), 1);
        checkNullable(table.key(), table.key());
        Set<String> names = new HashSet<>();
        for (IndexDefinition index : table.indexes()) {
            checkIndex(table, index);
            if (!names.add(index.name())) {
                throw StoreException.validation(INVALID + "Duplicate index name: " + index.name());
            }
        }
        for (VectorIndex index : table.vectorIndexes()) {
            checkIndexName(index.name());
            if (!names.add(index.name())) {
                throw StoreException.validation(INVALID + "Duplicate index name: " + index.name());
            }
        }
        VectorValidation.check(table);
        checkCounts(table);
        checkTypes(table);
        check(table.schema());
    }

    /**
     * Checks the size and the options of a schema record.
     *
     * @throws StoreException VALIDATION
     */
    public static void check(TableSchema schema) {
        long bytes = ItemSize.of(SchemaEncoding.encode(schema));
        if (bytes > MAX_SCHEMA_BYTES) {
            throw StoreException.validation(
                    "The schema record of the table is too large: it has " + bytes + " bytes, and the limit is "
                            + MAX_SCHEMA_BYTES + "; declare fewer columns, or shorten defaults and comments");
        } else if (!schema.options().keySet().stream().allMatch(TableSchema::isOption)) {
            throw StoreException.validation(
                    "The name of an option of a schema begins with \"partita.\" or \"partita:\"");
        }
    }

    /**
     * Checks the name of a table that a request names.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkTableName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw StoreException.validation(
                    "TableName must be at least 1 character long and at most 255 characters long");
        }
        checkPattern(name, "tableName");
    }

    private static void checkIndexName(String name) {
        if (name.length() < MIN_INDEX_NAME_LENGTH) {
            throw constraint(
                    name, "indexName", "Member must have length greater than or equal to " + MIN_INDEX_NAME_LENGTH);
        } else if (name.length() > MAX_NAME_LENGTH) {
            throw constraint(name, "indexName", "Member must have length less than or equal to " + MAX_NAME_LENGTH);
        }
        checkPattern(name, "indexName");
    }

    private static void checkPattern(String name, String member) {
        if (!NAME.matcher(name).matches()) {
            throw constraint(name, member, "Member must satisfy regular expression pattern: " + NAME.pattern());
        }
    }

    private static void checkKey(KeySchema key, int mostParts) {
        for (KeyAttribute attribute : key.attributes()) {
            int length = ItemSize.utf8Length(attribute.name());
            if (length == 0) {
                throw constraint("", "attributeName", "Member must have length greater than or equal to 1");
            } else if (length > MAX_NAME_LENGTH) {
                throw constraint(
                        attribute.name(),
                        "attributeName",
                        "Member must have length less than or equal to " + MAX_NAME_LENGTH);
            }
        }
        if (key.partitions().size() > mostParts || key.sorts().size() > mostParts) {
            throw StoreException.validation(INVALID
                    + (mostParts == 1
                            ? "Only a global index can have several partition key or sort key attributes"
                            : "A global index has at most " + mostParts + " partition key attributes and " + mostParts
                                    + " sort key attributes"));
        }
        if (key.attributes().stream().map(KeyAttribute::name).distinct().count()
                < key.attributes().size()) {
            throw StoreException.validation(
                    "Both the Hash Key and the Range Key element in the KeySchema have the same name");
        }
    }

    private static void checkNullable(KeySchema key, KeySchema tableKey) {
        for (String name : key.nullable()) {
            if (!key.ordered() || !key.contains(name) || tableKey.contains(name)) {
                throw StoreException.validation(INVALID + "The attribute " + name
                        + " cannot be nullable: only those that an ordered index adds to the key of its table can");
            }
        }
    }

    private static StoreException constraint(String value, String member, String constraint) {
        return StoreException.validation("1 validation error detected: Value '" + value + "' at '" + member
                + "' failed to satisfy constraint: " + constraint);
    }

    private static void checkIndex(TableDefinition table, IndexDefinition index) {
        checkIndexName(index.name());
        checkKey(index.key(), index.isGlobal() ? MAX_KEY_PARTS : 1);
        checkNullable(index.key(), table.key());
        if (index.isGlobal()) {
            return;
        }
        if (index.key().ordered()) {
            throw StoreException.validation(
                    INVALID + "The local index " + index.name() + " cannot be ordered; make it a global one");
        }
        if (!table.key().hasSort()) {
            throw StoreException.validation(INVALID
                    + "Table KeySchema does not have a range key, which is required when specifying a"
                    + " LocalSecondaryIndex");
        }
        if (!index.key().hasSort()) {
            throw StoreException.validation(
                    INVALID + "Index KeySchema does not have a range key for index: " + index.name());
        }
        String indexPartition = index.key().partition().name();
        String tablePartition = table.key().partition().name();
        if (!indexPartition.equals(tablePartition)) {
            throw StoreException.validation(INVALID
                    + "Index KeySchema does not have the same leading hash key as table KeySchema for index: "
                    + index.name() + ". index hash key: " + indexPartition + ", table hash key: " + tablePartition);
        }
    }

    /** How many global indexes a table with these options may have. */
    public static int mostGlobalIndexes(Map<String, String> options) {
        return options.containsKey(TableSchema.ANY_INDEX_KEYS) ? MAX_SQL_INDEXES : MAX_GLOBAL_INDEXES;
    }

    private static void checkCounts(TableDefinition table) {
        long globals =
                table.indexes().stream().filter(IndexDefinition::isGlobal).count();
        if (table.indexes().size() - globals > MAX_LOCAL_INDEXES) {
            throw StoreException.validation(
                    INVALID + "Number of LocalSecondaryIndexes exceeds per-table limit of " + MAX_LOCAL_INDEXES);
        }
        int most = mostGlobalIndexes(table.schema().options());
        if (globals > most) {
            throw StoreException.validation(
                    INVALID + "GlobalSecondaryIndex count exceeds the per-table limit of " + most);
        }
        int included = table.indexes().stream()
                .mapToInt(index -> index.projection().included().size())
                .sum();
        if (included > MAX_INCLUDED_ATTRIBUTES) {
            throw StoreException.validation(INVALID + "The indexes of the table include " + included
                    + " attributes by name, and the limit is " + MAX_INCLUDED_ATTRIBUTES);
        }
    }

    /** A key attribute has one type in the table and all its indexes, and a declared column agrees. */
    private static void checkTypes(TableDefinition table) {
        Map<String, AttributeType> types = new HashMap<>();
        table.definedAttributes().forEach(attribute -> checkType(types, attribute));
        Set<String> columns = new HashSet<>();
        for (ColumnDefinition column : table.columns()) {
            if (!columns.add(column.name())) {
                throw StoreException.validation(INVALID + "Duplicate column name: " + column.name());
            }
            AttributeType type = types.getOrDefault(column.name(), column.type());
            if (type != column.type()) {
                throw StoreException.validation(INVALID + "The column " + column.name() + " is declared as a "
                        + column.type().words() + " and is a " + type.words() + " in a key");
            }
        }
    }

    private static void checkType(Map<String, AttributeType> types, KeyAttribute attribute) {
        AttributeType before = types.putIfAbsent(attribute.name(), attribute.type());
        if (before != null && before != attribute.type()) {
            throw StoreException.validation(INVALID + "The key attribute " + attribute.name() + " is declared as a "
                    + before.words() + " and as a " + attribute.type().words());
        }
    }
}
