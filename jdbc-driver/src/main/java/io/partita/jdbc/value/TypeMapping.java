package io.partita.jdbc.value;

import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;

/**
 * The choices that a connection has in how the types of the language appear in JDBC.
 *
 * @param nativeDocuments whether maps, lists and sets are OTHER and ARRAY rather than JSON text
 * @param numeric whether exact numbers are NUMERIC rather than DECIMAL
 */
public record TypeMapping(boolean nativeDocuments, boolean numeric, SessionOptions.Dialect dialect) {
    public static final TypeMapping DEFAULT = new TypeMapping(false, false);

    public TypeMapping(boolean nativeDocuments, boolean numeric) {
        this(nativeDocuments, numeric, SessionOptions.Dialect.SQL);
    }

    /** Whether the values of a column have the text, the scale and the type of number that PostgreSQL gives them. */
    public boolean hasForm(ColumnDescription column) {
        return dialect.has(Meaning.POSTGRESQL_TEXT)
                || (column.isOfSqlTables()
                        && Meaning.POSTGRESQL_TEXT.holdsOnSqlTables(dialect)
                        && (column.certainType() == SqlType.NUMBER || PostgresqlText.isCommon(column)));
    }

    /** Whether a string in a JSON column is read with its quotes; not in PartiQL, which writes text unchanged. */
    public boolean quotesJson() {
        return dialect.isSql();
    }

    /** Whether a result names the schema of its tables. */
    public boolean namesSchema() {
        return dialect.has(Meaning.PUBLIC_SCHEMA);
    }

    /** Whether a list is an ARRAY, whose elements have its declared type. */
    public boolean hasArrays() {
        return dialect.has(Meaning.TYPED_ARRAYS);
    }

    /** Whether {@code getObject} gives the text of every JSON value, also of a number. */
    public boolean hasJsonText() {
        return !nativeDocuments && dialect.has(Meaning.JSON_VALUES);
    }
}
