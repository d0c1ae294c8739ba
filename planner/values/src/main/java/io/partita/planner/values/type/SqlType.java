package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeType;
import org.jspecify.annotations.Nullable;

/** The type of a column as SQL names it, and the attribute type that it is stored as. */
public enum SqlType {
    STRING(AttributeType.S),
    NUMBER(AttributeType.N),
    INTEGER(AttributeType.N),
    BIGINT(AttributeType.N),
    DOUBLE(AttributeType.N),
    BOOLEAN(AttributeType.BOOL),
    BINARY(AttributeType.B),
    /** Stored as ISO-8601 text. */
    DATE(AttributeType.S),
    TIME(AttributeType.S),
    /** A local time or an instant, as each value is spelt: that of document tables, and of text that is read as a time. */
    TIMESTAMP(AttributeType.S),
    /** TIMESTAMP in a SQL table. An instant among its values counts as the local time of the session. */
    LOCAL_TIMESTAMP(AttributeType.S),
    /** An instant. A local time among its values counts as one of the session. */
    TIMESTAMPTZ(AttributeType.S),
    /** A duration, held as text.  */
    INTERVAL(AttributeType.S),
    MAP(AttributeType.M),
    /** JSON and JSONB in a SQL table, and casts to them. Most values are maps. The text of a string has its quotes. */
    JSON(AttributeType.M),
    LIST(AttributeType.L),
    STRING_SET(AttributeType.SS),
    NUMBER_SET(AttributeType.NS),
    BINARY_SET(AttributeType.BS),
    /** Any type, or none known. */
    ANY(null);

    private final @Nullable AttributeType stored;

    SqlType(@Nullable AttributeType stored) {
        this.stored = stored;
    }

    /** The type that values of a stored type have if nothing else is known; ANY for NULL. */
    public static SqlType of(AttributeType stored) {
        return switch (stored) {
            case S -> STRING;
            case N -> NUMBER;
            case B -> BINARY;
            case BOOL -> BOOLEAN;
            case NULL -> ANY;
            case M -> MAP;
            case L -> LIST;
            case SS -> STRING_SET;
            case NS -> NUMBER_SET;
            case BS -> BINARY_SET;
        };
    }

    /** How a value of this type is stored, or null if any type may be. */
    public @Nullable AttributeType stored() {
        return stored;
    }

    /** As the language spells it: {@code STRING SET}. */
    public String sqlName() {
        return (this == LOCAL_TIMESTAMP ? TIMESTAMP : this).name().replace('_', ' ');
    }

    public boolean isTimestamp() {
        return general() == TIMESTAMP;
    }

    /** Whether it is DATE, TIME or a timestamp. */
    public boolean isTemporal() {
        return this == DATE || this == TIME || isTimestamp();
    }

    /** TIMESTAMP for every type of timestamps, which all have one order; otherwise this type. */
    public SqlType general() {
        return this == LOCAL_TIMESTAMP || this == TIMESTAMPTZ ? TIMESTAMP : this;
    }
}
