package io.partita.tck.sql.differential;

import java.util.Arrays;
import java.util.List;

/**
 * Where the dialect sql differs on purpose: rows of the table in {@code docs/sql/differences.md}, by their first cells.
 * Where nothing is said, the generator keeps away from it. The dialect postgresql has {@link DialectDifference}.
 */
enum KnownDifference {
    /** Divisors are decimals. */
    DIVISION_OF_WHOLE_NUMBERS("Whole numbers divided"),
    /** Only the first digits of what is divided count, and text is made of whole numbers only. */
    DIGITS("Digits of numbers"),
    /** PostgreSQL is asked for the date of its timestamp. */
    DAYS_STAY_DATES("A date and whole days"),
    /** No column is an interval, intervals have no months, and results are compared by their length. */
    INTERVALS("Intervals by themselves"),
    /** Both sides of a comparison are of one type, or a date and a timestamp. */
    OTHER_TYPES("Values of different types compared"),
    /** Text is not cast to numbers. */
    TEXT_AS_NUMBER("A text cast to a whole number"),
    /** No type is CHAR(n). */
    PADDING("`CHAR(n)`"),
    /** Patterns have no backslash. */
    BACKSLASH("A backslash in LIKE"),
    /** Keys aren't updated. */
    KEYS_STAY("A new key for a row of a document table"),
    /** Texts that are keys of an index aren't updated. */
    EMPTY_KEYS("An empty text as a key"),
    /** Each row that is inserted has a key of its own. */
    ROWS_OF_ONE_KEY("Two rows of one key in an upsert"),
    /** Only statements that go through are compared. */
    PARTS_OF_A_WRITE("An error in the middle of a write"),
    /** Every statement commits by itself. */
    ERRORS_IN_TRANSACTIONS("An error in a transaction"),
    /** One connection writes at a time. */
    WAITING_TRANSACTIONS("Two transactions that change one item"),
    STORED_QUOTIENTS("A quotient stored as a whole number"),
    OVERFLOW("Overflow"),
    FLOATS("`DOUBLE PRECISION` and `REAL`"),
    CURVES("`EXP`, `LN`, `LOG` and fractional powers"),
    MONEY("`MONEY`"),
    MIXED_COLUMNS("A quoted literal that does not fit in `UNION` or `VALUES`"),
    OFFSETS("An offset in a `TIMESTAMP` or `TIME`"),
    ZONES("Time zones"),
    LOCAL_TIMESTAMP("`LOCALTIMESTAMP`"),
    FRACTIONS("Fractions of a second"),
    EPOCH("A number as a time"),
    REGULAR_EXPRESSIONS("Regular expressions"),
    SUBSCRIPTS("Subscripts"),
    ARRAYS("Arrays"),
    ARRAY_POSITION("`ARRAY_POSITION`"),
    JSON_NULL("JSON's `null`"),
    JSON_MEMBERS("A member of a JSON value"),
    JSON_TEXT("The text of JSON"),
    JSON_OBJECT("`JSON_OBJECT(a, b)`"),
    WHOLE_ROWS("The name of a table as a value"),
    UNKNOWN_NAMES("An unknown name"),
    OPEN_ORDER("An order that the statement leaves open"),
    RETURNING("`RETURNING *` after `FROM` or `USING`"),
    CONFLICT_TARGETS("The target of `ON CONFLICT`"),
    IDENTITIES("NULL for an identity column");

    private final String title;

    KnownDifference(String title) {
        this.title = title;
    }

    static List<String> titles() {
        return Arrays.stream(values()).map(difference -> difference.title).toList();
    }
}
