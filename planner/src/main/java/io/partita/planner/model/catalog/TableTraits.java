package io.partita.planner.model.catalog;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;

/**
 * The kind of a table and whether it is closed, as the options of its schema record them. Their names do not begin with {@code partita:},
 * because older drivers print such tags in SHOW CREATE TABLE as options that they cannot read back.
 */
public final class TableTraits {
    public static final String KIND_TAG = "partita.kind";
    public static final String SQL = "sql";

    public static final String COLUMNS_TAG = "partita.columns";
    public static final String CLOSED = "closed";
    public static final String OPEN = "open";

    private TableTraits() {}

    /** A table that has lost its declarations has no declared order, so it counts as a document table. */
    public static boolean isSqlTable(TableDefinition table) {
        return SQL.equals(table.tags().get(KIND_TAG)) && declaresKey(table);
    }

    /** Whether SQL refuses attributes that are neither declared nor part of a key. */
    public static boolean isClosed(TableDefinition table) {
        return CLOSED.equals(table.tags().get(COLUMNS_TAG));
    }

    /** CREATE TABLE declares the key columns, and the protocol does not. */
    static boolean declaresKey(TableDefinition table) {
        return table.columns().stream().map(ColumnDefinition::name).anyMatch(table.key()::contains);
    }
}
