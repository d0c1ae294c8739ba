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
 * @param members of a map that holds columns of a table; null for any other column
 */
public record ColumnDescription(
        String label,
        SqlType type,
        @Nullable String table,
        @Nullable String attribute,
        boolean isSampled,
        @Nullable Members members) {
    /** Says that a map is a row of a table, or only its key. */
    public record Members(String table, boolean isKey) {}

    public ColumnDescription(
            String label, SqlType type, @Nullable String table, @Nullable String attribute, boolean isSampled) {
        this(label, type, table, attribute, isSampled, null);
    }

    /** A column whose type is declared or computed. */
    public ColumnDescription(String label, SqlType type, @Nullable String table, @Nullable String attribute) {
        this(label, type, table, attribute, false);
    }

    /** The same column under another name. */
    public ColumnDescription as(String newLabel) {
        return new ColumnDescription(newLabel, type, table, attribute, isSampled, members);
    }

    public ColumnDescription withMembers(@Nullable Members others) {
        return new ColumnDescription(label, type, table, attribute, isSampled, others);
    }

    /** The type that expressions may rely on. */
    public SqlType certainType() {
        return isSampled ? SqlType.ANY : type;
    }
}
