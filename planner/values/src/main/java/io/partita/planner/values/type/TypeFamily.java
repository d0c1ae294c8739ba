package io.partita.planner.values.type;

import org.jspecify.annotations.Nullable;

/** The types whose values can be compared with each other. Where two meet, the earlier one is converted to the later one, if at all. */
public enum TypeFamily {
    TEXT("text", SqlType.STRING),
    BOOLEAN("a boolean", SqlType.BOOLEAN),
    NUMBER("a number", SqlType.NUMBER),
    TIME("a time of day", SqlType.TIME),
    TIMESTAMP("a date or timestamp", SqlType.TIMESTAMP),
    BINARY("a binary", SqlType.BINARY),
    DOCUMENT("a map, list or set", SqlType.ANY);

    private final String words;
    private final SqlType widest;

    TypeFamily(String words, SqlType widest) {
        this.words = words;
        this.widest = widest;
    }

    /** Returns null for a type that can hold anything, and for intervals, which have rules of their own. */
    public static @Nullable TypeFamily of(SqlType type) {
        return switch (type) {
            case STRING -> TEXT;
            case BOOLEAN -> BOOLEAN;
            case NUMBER, INTEGER, BIGINT, DOUBLE -> NUMBER;
            case TIME -> TIME;
            case DATE, TIMESTAMP, LOCAL_TIMESTAMP, TIMESTAMPTZ -> TIMESTAMP;
            case BINARY -> BINARY;
            case MAP, LIST, STRING_SET, NUMBER_SET, BINARY_SET -> DOCUMENT;
            case ANY, JSON, INTERVAL -> null;
        };
    }

    public String words() {
        return words;
    }

    /** The type that holds all its values. */
    public SqlType widest() {
        return widest;
    }
}
