package io.partita.engine.api.system;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tables in which drivers and tools keep their own state. They are ordinary tables, so they work over any endpoint, and each is
 * created with its first item. All names here are without the prefix of a connection.
 */
public enum SystemTable {
    VIEWS("partita_views", "name", "views", InBackups.WITH_HISTORY),
    SEQUENCES("partita_sequences", "name", "sequences", InBackups.WITH_HISTORY),
    TYPES("partita_types", "name", "enums and domains", InBackups.WITH_HISTORY),
    SCHEMAS(TableSchema.SYSTEM_TABLE, "name", "schema records", InBackups.KEPT),
    SAMPLES("partita_columns", "name", "stored samples", InBackups.LEFT_OUT),
    ROW_LOCKS("partita_row_locks", "id", "locks", InBackups.LEFT_OUT),
    TRIGGERS("partita_triggers", "id", "triggers", InBackups.LEFT_OUT),

    MIRRORS("partita_mirrors", "name", "mirrors", InBackups.LEFT_OUT),
    /** The plugin for Flyway creates and uses this table through SQL. */
    MIGRATION_LOCKS("partita_locks", "name", "migrations", InBackups.LEFT_OUT);

    private enum InBackups {
        WITH_HISTORY,
        KEPT,
        LEFT_OUT
    }

    /** The empty table that marks a database, and has its settings as options. */
    public static final String DATABASE_MARK = "partita_database";

    /** Begins the name of a companion table that holds guards. */
    public static final String GUARDS = "partita_guards_";

    /** These begin the names of the new and of the old copy of a table whose key is being changed. */
    public static final String NEXT = "partita_next_";

    public static final String FORMER = "partita_former_";

    /** Begins the name of the table that holds the rows of a draft during its commit. */
    public static final String JOURNAL = "partita_journal_";

    /** Begins the name of the table that holds the old and new values of a job. */
    public static final String JOB = "partita_job_";

    /** Begins the name that a table has while the restore of a database fills it. */
    public static final String RESTORING = "partita_restoring_";

    private static final Map<String, SystemTable> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(SystemTable::tableName, table -> table));

    private final String tableName;
    private final String partitionKey;
    private final String feature;
    private final InBackups inBackups;

    SystemTable(String tableName, String partitionKey, String feature, InBackups inBackups) {
        this.tableName = tableName;
        this.partitionKey = partitionKey;
        this.feature = feature;
        this.inBackups = inBackups;
    }

    /** The system table of a name, which has to be one. */
    public static SystemTable named(String table) {
        return Objects.requireNonNull(BY_NAME.get(table), table);
    }

    public static boolean contains(String table) {
        return BY_NAME.containsKey(table);
    }

    /** Whether a table is one of Partita's own that no draft can hold. */
    public static boolean isShared(String table) {
        return contains(table) && !table.equals(MIGRATION_LOCKS.tableName());
    }

    /** Whether a table is a system table or holds guards, under any prefix. */
    public static boolean holdsDriverState(String table) {
        return table.contains(GUARDS) || BY_NAME.keySet().stream().anyMatch(table::endsWith);
    }

    /** Whether a table belongs to another one, so that SQL does not list it. */
    public static boolean isCompanion(String table) {
        return table.startsWith(GUARDS)
                || table.startsWith(NEXT)
                || table.startsWith(FORMER)
                || table.startsWith(JOURNAL)
                || table.startsWith(JOB);
    }

    /** Whether a table, under any prefix, means nothing in a restored database: locks, samples, positions in streams, jobs, temporary tables, and guards, which are rebuilt. */
    public static boolean isPassing(String table) {
        return table.contains(GUARDS)
                || table.contains(JOB)
                || TemporarySchema.in(table) != null
                || isUnderAnyPrefix(table, InBackups.LEFT_OUT);
    }

    /** Whether a table holds the views, sequences, types or settings of any prefix. It has a history as long as another table has one. */
    public static boolean holdsDefinitions(String table) {
        return isUnderAnyPrefix(table, InBackups.WITH_HISTORY) || table.endsWith(DATABASE_MARK);
    }

    /** Whether a table holds the views or types of any prefix, on which plans depend. */
    public static boolean extendsCatalog(String table) {
        return table.endsWith(VIEWS.tableName) || table.endsWith(TYPES.tableName);
    }

    private static boolean isUnderAnyPrefix(String table, InBackups kind) {
        return Arrays.stream(values()).anyMatch(known -> known.inBackups == kind && table.endsWith(known.tableName));
    }

    public String tableName() {
        return tableName;
    }

    /** The name of the partition key, which is a string. */
    public String partitionKey() {
        return partitionKey;
    }

    /** Reads all items of this table under a prefix, consistently. There are none if the table is missing. */
    public List<Item> readAll(ItemStore store, String prefix) {
        List<Item> items = new ArrayList<>();
        Item start = null;
        try {
            do {
                ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).startingAfter(start);
                Page page = store.scan(new ScanRequest(prefix + tableName, null, 0, 1, options));
                items.addAll(page.items());
                start = page.lastKey();
            } while (start != null);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return List.of();
            }
            throw failure;
        }
        return items;
    }

    /** Runs a write to this table. If the table does not exist, it is created, and the write is repeated. */
    public <T extends @Nullable Object> T writing(ItemStore store, Supplier<T> write) {
        try {
            return write.get();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
        create(store::createTable);
        return write.get();
    }

    /** Writes an item of this table, which is created if it does not exist. */
    public WriteResponse write(ItemStore store, WriteRequest request) {
        return writing(store, () -> store.write(request));
    }

    /**
     * Creates the table, unless another client has just done so.
     *
     * @throws StoreException ACCESS_DENIED, with the statement that an administrator can run
     */
    public void create(Consumer<TableDefinition> createTable) {
        TableDefinition definition = definition();
        try {
            createTable.accept(definition);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                KeyAttribute sort = definition.key().sort();
                throw new StoreException(
                        ErrorCode.ACCESS_DENIED,
                        failure.getMessage() + "; " + feature
                                + " need this table, so have an administrator run CREATE TABLE "
                                + tableName + " (" + partitionKey + " STRING PARTITION KEY"
                                + (sort == null ? "" : ", " + sort.name() + " STRING SORT KEY") + ")",
                        failure);
            } else if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
    }

    public TableDefinition definition() {
        KeyAttribute partition = new KeyAttribute(partitionKey, AttributeType.S);
        return switch (this) {
            case SCHEMAS ->
                TableDefinition.of(tableName, new KeySchema(partition, new KeyAttribute("id", AttributeType.S)));
            case VIEWS ->
                new TableDefinition(
                        tableName,
                        new KeySchema(partition, null),
                        List.of(
                                new ColumnDefinition(partitionKey, AttributeType.S, "STRING"),
                                new ColumnDefinition("columns", AttributeType.L, "LIST"),
                                new ColumnDefinition("query", AttributeType.S, "STRING"),
                                new ColumnDefinition("tables", AttributeType.L, "LIST"),
                                new ColumnDefinition("made_at", AttributeType.S, "STRING")),
                        List.of(),
                        Map.of());
            default -> TableDefinition.of(tableName, new KeySchema(partition, null));
        };
    }
}
