package io.partita.planner.model.type;

import org.jspecify.annotations.Nullable;

/**
 * One column of a result.
 *
 * @param label the alias, or the name that the expression has
 * @param type the declared or inferred type; ANY if nothing is known
 * @param table the table that the column comes from unchanged, or null
 * @param attribute the top-level attribute that the column comes from unchanged, or null
 * @param isSampled whether the type is only that of a sample, so that other items may differ
 */
public record ColumnDescription(
        String label,
        SqlType type,
        @Nullable String table,
        @Nullable String attribute,
        boolean isSampled) {
    /** A column whose type is declared or computed. */
    public ColumnDescription(String label, SqlType type, @Nullable String table, @Nullable String attribute) {
        this(label, type, table, attribute, false);
    }

    /** The same column under another name. */
    public ColumnDescription as(String newLabel) {
        return new ColumnDescription(newLabel, type, table, attribute, isSampled);
    }

    /** The type that expressions may rely on. */
    public SqlType certainType() {
        return isSampled ? SqlType.ANY : type;
    }
}
