package io.partita.planner.model.session;

import java.util.EnumSet;
import java.util.Set;

/** A point in which dialects or editions differ. Code asks for one of these, and never for the name of a dialect or the number of an edition. */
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
    /** Without a list of columns, INSERT fills the first declared ones in their order. */
    INSERT_BY_POSITION,
    /** A view of the rows of one table can be written. */
    WRITABLE_VIEWS,
    /** A new SQL table is closed, keeps its constraints against every writer, and gets no key that it does not declare. */
    STRICT_TABLES,
    /** Unless properties say otherwise, statements are atomic, read strongly and lock what they write. */
    STRICT_STATEMENTS,
    /** A REPEATABLE READ or SERIALIZABLE transaction reads items by key in its snapshot too. */
    KEYS_IN_SNAPSHOT,
    /** SET LOCAL ends at a rollback to an earlier savepoint, and outlasts a definition that commits a part of its block. */
    LOCAL_SETTINGS_OF_BLOCKS,
    /** After an error, a transaction takes nothing but a rollback. */
    FAILED_TRANSACTIONS,
    /** Unquoted aliases and names of new SQL objects are in lower case, and other results have PostgreSQL's labels. */
    POSTGRESQL_NAMES,
    /** Metadata has PostgreSQL's product name, schema and lower case. */
    POSTGRESQL_METADATA,
    /** CREATE TABLE … AS reports the number of its rows. */
    COUNTED_COPIES,
    /** A block comment may contain block comments. */
    NESTED_COMMENTS(2, 1),
    /** A column of a SQL table that one statement drops and adds is a new column. */
    READDED_COLUMNS_ARE_NEW(2, 2),
    /** SET TIME ZONE counts '+02:00' westwards and takes CET for a region. */
    POSTGRESQL_ZONES(Meaning.NEVER, 2),
    /** A definition records SERIAL, OID, the directions of an index and other words without an effect, and the catalog reports them. */
    DECLARATIONS_AS_WRITTEN(2, 2),
    /** A write that reads a likely typo within a map is refused, as for an attribute. */
    CHECKED_MEMBER_NAMES(2, 2),
    /** A definition waits for all transactions that have written its table, and fails in their place after the lock time-out. */
    PATIENT_DEFINITIONS(2, 2),
    /** Definitions and TRUNCATE belong to their transaction, and a large statement is not written in parts. */
    WHOLE_MIGRATIONS(2, 2),
    /** A subquery with SELECT VALUE is a collection, a star after an element gives its members, and FROM yields a value that is no collection. */
    PARTIQL_COLLECTIONS(2, Meaning.NEVER),
    /** The catalog spells the constants of a default with their types. */
    TYPED_DEFAULTS(Meaning.NEVER, 3),
    /** JDBC's metadata has the schema public, under Partita's own name. */
    PUBLIC_SCHEMA(3, Meaning.NEVER),
    /** A definition that did what it says gives no warning, because migration tools take one for a failure. */
    QUIET_DEFINITIONS(3, 3),
    /** The catalog lists the extension that every database of PostgreSQL has. */
    USUAL_EXTENSION(Meaning.NEVER, 3),
    /** A definition matches the names of SQL objects exactly. Names have at most 63 bytes, and are made and kept apart as in PostgreSQL. */
    EXACT_NAMES(Meaning.NEVER, 3),
    /** A default that is too large for its column fails only where it is used. */
    OVERSIZED_DEFAULTS,
    /** A UUID that an expression or a set operation gives has the type {@code uuid}. */
    COMPUTED_UUIDS(Meaning.NEVER, 3),
    /** A view of SQL tables keeps its columns, a sequence goes with its column, and a definition that would break a view or a default is refused. */
    KEPT_DEPENDENCIES(3, 3),
    /** On Partita's engine, a SQL table may have more indexes than Amazon allows. */
    MANY_INDEXES(3, 3),
    /** A write through an entity view keeps what the view does not show, and is refused if it would cut a key or rely on a hidden member. */
    GUARDED_ENTITIES(3, 3),
    /** A new time in a document table takes the form that the sample shows, and JSON that replaces its own text stays text. */
    SAMPLED_FORMS(3, 3),
    /** A statement also stops when its samples, and the reads of its checks and jobs, have spent its budget. A dry run foretells its reads. */
    WHOLE_BUDGETS(3, 3),
    /** A comment in the place of hints that has only DRY_RUN, RATE or JOB is refused. */
    CHECKED_HINTS(3, 3),
    /** A copy of a table gets neither the time to live nor the capacity of its source. */
    INERT_COPIES(3, 3),
    /** A rollback undoes SET. */
    TRANSACTIONAL_SETTINGS(Meaning.NEVER, 2),
    /** CREATE TABLE … AS gives its table no key. */
    COPIES_WITHOUT_KEYS(Meaning.NEVER, 2),
    /** PostgreSQL's port refuses the name of a database that does not exist. */
    NAMED_DATABASES(Meaning.NEVER, 2),
    /** The catalog has PostgreSQL's types, and the information schema lists the same relations and sequences. */
    EXACT_CATALOG(Meaning.NEVER, 2),
    /** A value beside one of another type is converted, or the statement fails. They are never just unequal. */
    MATCHED_TYPES(Meaning.NEVER, Meaning.NEVER),
    /** On Partita's engine, writes take locks, reads are strong and scans of SQL tables run, unless properties say otherwise. */
    ENGINE_DEFAULTS(3, 3);

    /** The first edition in which the rules follow the table. */
    public static final int EDITION_OF_SQL_TABLES = 3;

    private static final int NEVER = Integer.MAX_VALUE;

    /** SQL tables have these in both dialects of SQL. The dialect {@code sql} takes the parts on which PostgreSQL, H2 and DuckDB agree. */
    private static final Set<Meaning> OF_SQL_TABLES = EnumSet.of(
            MATCHED_TYPES,
            TYPED_NUMBERS,
            TRANSACTION_TIME,
            ARRAYS_FROM_ONE,
            TYPED_ARRAYS,
            POSTGRESQL_TEXT,
            DECLARED_NAMES,
            INSERT_BY_POSITION,
            STRICT_TABLES,
            COPIES_WITHOUT_KEYS);

    private final int inSql;
    private final int inPostgresql;

    Meaning() {
        this(NEVER, 1);
    }

    /** Takes the first edition in which each dialect has the meaning. */
    Meaning(int inSql, int inPostgresql) {
        this.inSql = inSql;
        this.inPostgresql = inPostgresql;
    }

    public boolean holdsIn(SessionOptions.Dialect dialect, int edition) {
        return switch (dialect) {
            case SQL -> edition >= inSql;
            case POSTGRESQL -> edition >= inPostgresql;
            case PARTIQL -> false;
        };
    }

    public boolean holdsOnSqlTables(SessionOptions.Dialect dialect, int edition) {
        return holdsIn(dialect, edition)
                || (edition >= EDITION_OF_SQL_TABLES && dialect.isSql() && OF_SQL_TABLES.contains(this));
    }

    /** The first edition in which a dialect that has this meaning got it. */
    public int firstEdition(SessionOptions.Dialect dialect) {
        return Math.min(dialect == SessionOptions.Dialect.SQL ? inSql : inPostgresql, EDITION_OF_SQL_TABLES);
    }
}
