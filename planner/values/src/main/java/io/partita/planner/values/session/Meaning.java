package io.partita.planner.values.session;

import io.partita.planner.values.session.SessionOptions.Dialect;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A point in which the two dialects of SQL differ. Code asks for one of these, and never for the name of such a dialect. The dialect
 * {@code partiql} has none of them.
 */
public enum Meaning {
    /** What Partita leaves out is refused with 0AP02, and not as a mistake in the statement. */
    UNSUPPORTED_STATE,
    /** Malformed text and other wrong values have the SQLSTATEs of PostgreSQL. */
    POSTGRESQL_STATES,
    /** A table may have several SERIAL columns, and ALTER TABLE renames sequences, views and indexes too.
     * An index on JSON, and INITIALLY DEFERRED on a unique constraint, only warn. */
    WIDER_DEFINITIONS,
    /** A number computes as its type does: whole ones divide to whole ones and overflow, floating-point ones are binary, and quotients have a scale. */
    TYPED_NUMBERS,
    /** A date that is shifted by an interval, or truncated, is a timestamp. */
    DATES_WIDEN,
    /** Times have microseconds, a local one ignores an offset, and zones have the signs of POSIX. Intervals overflow, and are equal by their length. */
    POSTGRESQL_TIMES,
    /** Text has to fit the type that it is read as, even if no row takes it. Values of unrelated types are neither compared nor cast. */
    STRICT_TYPES,
    /** NOW() is the start of the transaction, and CLOCK_TIMESTAMP() reads the clock. */
    TRANSACTION_TIME,
    /** A star has the columns of USING first, and in RETURNING those of all tables. A list of names may leave out the last columns. */
    COLUMN_LISTS,
    /** An upsert names its target, and fails if two of its rows meet the same row. NULL draws no number for an identity column. */
    STRICT_INSERTS,
    /** A backslash escapes in LIKE unless ESCAPE names another character, and regular expressions are PostgreSQL's. */
    POSTGRESQL_PATTERNS,
    /** The first element of an array has the number 1. */
    ARRAYS_FROM_ONE,
    /** The elements of an array have its declared type. */
    TYPED_ARRAYS,
    /** An arrow gives JSON, and JSON's null is not NULL. */
    JSON_VALUES,
    /** TO_JSON, ARRAY_POSITION and other functions that both dialects have give PostgreSQL's results. */
    DOCUMENT_FUNCTIONS,
    /** Values have PostgreSQL's text, and NUMERIC keeps its scale. */
    POSTGRESQL_TEXT,
    /** A SQL table has only the columns that it declares. */
    DECLARED_NAMES,
    /** Without a list of columns, INSERT fills the first declared ones of a document table too, as it does those of a SQL table. */
    INSERT_BY_POSITION,
    /** A view of the rows of one table can be written. */
    WRITABLE_VIEWS,
    /** A new SQL table is closed, and keeps its constraints against every writer. */
    STRICT_TABLES,
    /** Unless properties say otherwise, statements are atomic, read strongly and lock what they write. */
    STRICT_STATEMENTS,
    /** A REPEATABLE READ or SERIALIZABLE transaction reads items by key in its snapshot too. */
    KEYS_IN_SNAPSHOT,
    /** After an error, a transaction takes nothing but a rollback. */
    FAILED_TRANSACTIONS,
    /** Unquoted aliases and names of new SQL objects are in lower case, and other results have PostgreSQL's labels. */
    POSTGRESQL_NAMES,
    /** Metadata has PostgreSQL's product name, schema and lower case. */
    POSTGRESQL_METADATA,
    /** CREATE TABLE … AS reports the number of its rows. */
    COUNTED_COPIES,
    /** SET TIME ZONE counts '+02:00' westwards and takes CET for a region. */
    POSTGRESQL_ZONES,
    /** A subquery with SELECT VALUE is a collection, a star after an element gives its members, and FROM yields a value that is no collection. */
    PARTIQL_COLLECTIONS(Dialect.SQL),
    /** The catalog spells the constants of a default with their types. */
    TYPED_DEFAULTS,
    /** JDBC's metadata has the schema public, under Partita's own name. */
    PUBLIC_SCHEMA(Dialect.SQL),
    /** The catalog lists the extension that every database of PostgreSQL has. */
    USUAL_EXTENSION,
    /** A definition matches the names of SQL objects exactly. Names have at most 63 bytes, and are made and kept apart as in PostgreSQL. */
    EXACT_NAMES,
    /** A default that is too large for its column fails only where it is used. */
    OVERSIZED_DEFAULTS,
    /** A UUID that an expression or a set operation gives has the type {@code uuid}. */
    COMPUTED_UUIDS,
    /** A rollback undoes SET. */
    TRANSACTIONAL_SETTINGS,
    /** CREATE TABLE … AS gives the copy of a document table no key either. */
    COPIES_WITHOUT_KEYS,
    /** The catalog has PostgreSQL's types, and the information schema lists the same relations and sequences. */
    EXACT_CATALOG,
    /** A value beside one of another type is converted, or the statement fails. They are never just unequal. */
    MATCHED_TYPES(null);

    /** SQL tables have these in both dialects of SQL. The dialect {@code sql} takes the parts on which PostgreSQL, H2 and DuckDB agree. */
    private static final Set<Meaning> OF_SQL_TABLES = EnumSet.of(
            MATCHED_TYPES,
            TYPED_NUMBERS,
            TRANSACTION_TIME,
            ARRAYS_FROM_ONE,
            TYPED_ARRAYS,
            POSTGRESQL_TEXT,
            DECLARED_NAMES,
            STRICT_TABLES);

    /** The dialect that has it for every value, or null if only SQL tables have it. */
    private final @Nullable Dialect dialect;

    Meaning() {
        this(Dialect.POSTGRESQL);
    }

    Meaning(@Nullable Dialect dialect) {
        this.dialect = dialect;
    }

    boolean holdsIn(Dialect other) {
        return dialect == other;
    }

    public boolean holdsOnSqlTables(Dialect other) {
        return holdsIn(other) || (other.isSql() && OF_SQL_TABLES.contains(this));
    }
}
