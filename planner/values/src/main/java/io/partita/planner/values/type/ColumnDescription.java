package io.partita.planner.values.type;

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
 * @param source what metadata names in place of the table and the attribute, or null
 * @param isRequired whether no row of the result has NULL in it
 * @param origin what the binder knows of its values beyond the type
 * @param form NONE if the type says all
 */
public record ColumnDescription(
        String label,
        SqlType type,
        @Nullable String table,
        @Nullable String attribute,
        boolean isSampled,
        @Nullable Members members,
        @Nullable Source source,
        boolean isRequired,
        ValueOrigin origin,
        ValueForm form) {
    private static final int LONGEST_LABEL = 128;

    /**
     * A column of a view, or a path into a document. A tool writes an edited cell to the column of this name.
     *
     * @param view null for a path
     */
    public record Source(@Nullable String view, String name) {}
    /** Says that a map is a row of a table, or only its key. */
    public record Members(String table, boolean isKey) {}

    public ColumnDescription(
            String label, SqlType type, @Nullable String table, @Nullable String attribute, boolean isSampled) {
        this(label, type, table, attribute, isSampled, null, null, false, ValueOrigin.UNKNOWN, ValueForm.NONE);
    }

    /** A column whose type is declared or computed. */
    public ColumnDescription(String label, SqlType type, @Nullable String table, @Nullable String attribute) {
        this(label, type, table, attribute, false);
    }

    /** The same column under another name. */
    public ColumnDescription as(String newLabel) {
        return new ColumnDescription(
                newLabel, type, table, attribute, isSampled, members, source, isRequired, origin, form);
    }

    public ColumnDescription withMembers(@Nullable Members others) {
        return new ColumnDescription(
                label, type, table, attribute, isSampled, others, source, isRequired, origin, form);
    }

    public ColumnDescription from(@Nullable Source other) {
        return new ColumnDescription(
                label, type, table, attribute, isSampled, members, other, isRequired, origin, form);
    }

    /** The same column as the value at a path into a document. */
    public ColumnDescription at(String path) {
        return from(new Source(null, path));
    }

    public ColumnDescription sampledAs(SqlType other) {
        return new ColumnDescription(label, other, table, attribute, true, members, source, isRequired, origin, form);
    }

    public ColumnDescription required(boolean value) {
        return new ColumnDescription(label, type, table, attribute, isSampled, members, source, value, origin, form);
    }

    public ColumnDescription withOrigin(ValueOrigin other) {
        return new ColumnDescription(
                label, type, table, attribute, isSampled, members, source, isRequired, other, form);
    }

    public ColumnDescription withForm(ValueForm other) {
        return other.equals(form)
                ? this
                : new ColumnDescription(
                        label, type, table, attribute, isSampled, members, source, isRequired, origin, other);
    }

    /** The same with the type INTEGER, BIGINT or DOUBLE, if it is such a computed number. */
    public ColumnDescription inItsForm() {
        return type == SqlType.NUMBER && (form.isWhole() || form.isFloating())
                ? new ColumnDescription(
                        label, form.type(), table, attribute, isSampled, members, source, isRequired, origin, form)
                : this;
    }

    /** The form that expressions may rely on. */
    public ValueForm certainForm() {
        return form.equals(ValueForm.NONE) ? ValueForm.of(certainType()) : form;
    }

    public boolean isOfSqlTables() {
        return origin == ValueOrigin.SQL_TABLE;
    }

    /** Whether its values are JSON, or lie within JSON. */
    public boolean holdsJson() {
        return type == SqlType.JSON || origin == ValueOrigin.JSON_MEMBER;
    }

    /** Whether its strings are JSON strings that need their quotes to be converted to a type. */
    public boolean isQuotedFor(SqlType target) {
        return target == SqlType.JSON ? holdsJson() : target == SqlType.STRING && type == SqlType.JSON;
    }

    /** The type that expressions may rely on. */
    public SqlType certainType() {
        return isSampled ? SqlType.ANY : type;
    }

    /** The label of an expression that is no path and has no alias, which is its text. */
    public static String labelOf(String written) {
        String text = written.strip().replaceAll("\\s+", " ");
        return text.length() > LONGEST_LABEL ? text.substring(0, LONGEST_LABEL) : text;
    }
}
