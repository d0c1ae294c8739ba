package io.partita.planner.values.type;

/** What is known of the values of an expression beyond its type. */
public enum ValueOrigin {
    UNKNOWN,
    /** They lie within a value of the type JSON. */
    JSON_MEMBER,
    /** They are the texts of vectors of the catalog, such as {@code 2 1}. */
    VECTOR_TEXT,
    /** They were cast to CHAR(n), so blanks at the end of a compared constant do not count. */
    CHAR_CAST,
    /** They are numbers and quoted literals of a set operation or of VALUES, and one of the literals is no number. */
    NUMBERS_AND_LITERALS,
    /** They are those of SQL tables, or are computed from such values alone. */
    SQL_TABLE
}
