package io.partita.tck.sql.differential;

/** The types of values that statements are made of; their names are those of the types of columns here. */
enum Kind {
    NUMBER,
    STRING,
    BOOLEAN,
    DATE,
    TIMESTAMP,
    /** Only expressions have this type. */
    INTERVAL;

    boolean isTime() {
        return this == DATE || this == TIMESTAMP;
    }
}
