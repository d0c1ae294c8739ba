package io.partita.planner.catalog.table;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kind of a table and whether it is closed, as the options of its schema record them. Their names do not begin with {@code partita:},
 * because SHOW CREATE TABLE prints such tags as options.
 */
public final class TableTraits {
    public static final String KIND_TAG = ForeignTimes.KIND_OPTION;
    public static final String SQL = "sql";

    public static final String COLUMNS_TAG = "partita.columns";
    public static final String CLOSED = "closed";
    public static final String OPEN = "open";

    /** The name of the primary key, unless it is the usual one. */
    public static final String KEY_NAME_TAG = "partita.key_name";

    /** Marks a key that a release before 0.7.0 has guessed, so that ADD PRIMARY KEY may replace it. */
    public static final String IMPLIED_KEY_TAG = "partita.implied_key";

    /** The option of CREATE TABLE, and its value, which says that a table is meant to have no key. */
    public static final String KEY_OPTION = "primary_key";

    public static final String NO_KEY = "none";

    /** Marks an identity column that goes on above the values that statements give it. */
    public static final String AUTO_INCREMENT_TAG = "partita.auto_increment";

    /** Marks an identity column that was declared as SERIAL. */
    public static final String SERIAL_TAG = "partita.serial";

    /** Marks a table that has yet to get its rows back after a change of its key. */
    public static final String FILLING_TAG = "partita.filling";

    /** Marks a SQL table whose TIMESTAMPTZ columns hold only instants. Release 0.3.0 also stored local times in them. */
    public static final String INSTANTS_TAG = ForeignTimes.INSTANTS_OPTION;

    /** Marks a table after DISABLE TRIGGER ALL. */
    public static final String UNCHECKED_TAG = "partita.triggers_disabled";

    /** The option by which UNIQUE constraints get no index, and its tag. */
    public static final String UNIQUE_INDEXES_OPTION = "unique_indexes";

    public static final String UNIQUE_INDEXES_TAG = "partita.unique_indexes";

    /** The option by which the owner says who writes a table, and its tag. */
    public static final String WRITERS_OPTION = "writers";

    public static final String WRITERS_TAG = "partita.writers";

    /** Marks the table of a materialized view with the name of that view. So a copy that is restored under another name is an ordinary table. */
    public static final String MATERIALIZED_TAG = GatedTables.MATERIALIZED_OPTION;

    /** Marks such a table from WITH NO DATA until the next refresh. */
    public static final String UNPOPULATED_TAG = "partita.unpopulated";

    /** The options that say which rows a table has. Only its query does that for a materialized view. */
    public static final Set<String> OPTIONS_OF_ROWS = Set.of(KEY_OPTION, "columns", "constraints", "ttl", "temporary");

    public static final String SCAN_TAG = "partita:scan";

    private TableTraits() {}

    /** The scan policy that a table has for itself, if any. */
    public static Optional<ScanPolicy> scanPolicy(TableDefinition table) {
        return Stream.of(ScanPolicy.values())
                .filter(policy -> policy.name().equalsIgnoreCase(table.tags().get(SCAN_TAG)))
                .findFirst();
    }

    /** Whether the UNIQUE constraints of a table with these options have indexes. */
    public static boolean indexesUniques(Map<String, String> options) {
        return !"false".equals(options.get(UNIQUE_INDEXES_TAG));
    }

    /** Whether the owner has said that only SQL writes a table with these options. Every row then has its hidden keys and guards. */
    public static boolean hasOnlySqlWriters(Map<String, String> options) {
        return SQL.equals(options.get(WRITERS_TAG));
    }

    /** The statement by which the owner says so. */
    public static String declaringSqlWriters(String table) {
        return "ALTER TABLE " + RuleText.ofName(StoredNames.shown(table)) + " SET (" + WRITERS_OPTION + " = 'sql')";
    }

    /** Whether writes of a table check foreign keys and carry out their actions. */
    public static boolean checksForeignKeys(TableDefinition table) {
        return !table.tags().containsKey(UNCHECKED_TAG);
    }

    /**
     * The type to which a write converts the values of a column. TIMESTAMP leaves each value its kind. The local times of
     * release 0.3.0 name no zone, so new instants beside them would change which rows are equal, and their order.
     */
    public static SqlType writtenAs(SqlType column, TableDefinition table) {
        return column == SqlType.TIMESTAMPTZ && table.tags().containsKey(INSTANTS_TAG) ? column : column.general();
    }

    /** A table that has lost its declarations has no declared order, so it counts as a document table. */
    public static boolean isSqlTable(TableDefinition table) {
        return SQL.equals(table.tags().get(KIND_TAG)) && declaresKey(table);
    }

    /** Whether SQL refuses attributes that are neither declared nor part of a key. */
    public static boolean isClosed(TableDefinition table) {
        return CLOSED.equals(table.tags().get(COLUMNS_TAG));
    }

    /** Whether a table holds the rows of a materialized view. */
    public static boolean isMaterialized(TableDefinition table) {
        String view = table.tags().get(MATERIALIZED_TAG);
        return view != null && view.equals(StoredNames.shown(table.name()));
    }

    public static boolean asksToBeOpen(TableDefinition table) {
        return OPEN.equals(table.tags().get(COLUMNS_TAG));
    }

    /** CREATE TABLE declares the key columns, and the protocol does not. */
    static boolean declaresKey(TableDefinition table) {
        List<ColumnDefinition> columns = table.columns();
        for (int i = 0; i < columns.size(); i++) {
            if (table.key().contains(columns.get(i).name())) {
                return true;
            }
        }
        return !columns.isEmpty() && Hidden.isName(table.key().partition().name());
    }

    /** The number of this region's range for the identity column, or -1 if the table never was a global one. */
    public static long identityRange(TableDefinition table) {
        String range = table.tags().getOrDefault(TableSchema.IDENTITY_RANGE, "");
        return range.matches("[0-9]{1,4}") ? Long.parseLong(range) : -1;
    }
}
