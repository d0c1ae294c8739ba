package io.partita.shell.transfer;

import io.partita.shell.source.ColumnType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The types that an import gives to the columns of a new table. */
public enum ProposedType {
    BIGINT(ColumnType.NUMBER),
    NUMERIC(ColumnType.NUMBER),
    DATE(ColumnType.DATE),
    TIMESTAMP(ColumnType.DATE),
    TIMESTAMPTZ(ColumnType.DATE),
    TEXT(ColumnType.TEXT),
    BOOLEAN(ColumnType.BOOLEAN),
    BINARY(ColumnType.BINARY),
    MAP(ColumnType.JSON),
    LIST(ColumnType.JSON),
    STRING_SET(ColumnType.STRING_SET),
    NUMBER_SET(ColumnType.NUMBER_SET),
    BINARY_SET(ColumnType.BINARY_SET),
    ANY(ColumnType.AUTO);

    private final ColumnType readAs;

    ProposedType(ColumnType readAs) {
        this.readAs = readAs;
    }

    /** The type of a value that is not null. It does not look into text and numbers. */
    static ProposedType of(Object value) {
        if (value instanceof Set<?> set && !set.isEmpty()) {
            Object element = set.iterator().next();
            return element instanceof BigDecimal ? NUMBER_SET : element instanceof byte[] ? BINARY_SET : STRING_SET;
        } else if (value instanceof Map || value instanceof List) {
            return value instanceof Map ? MAP : LIST;
        } else if (value instanceof Number || value instanceof Boolean) {
            return value instanceof Number ? NUMERIC : BOOLEAN;
        }
        return value instanceof byte[] ? BINARY : TEXT;
    }

    /** The type of a name in SQL. It throws an IllegalArgumentException for any other text. */
    public static ProposedType named(String name) {
        return valueOf(name.replace(' ', '_'));
    }

    /** How a field of CSV is read for a column of this type. */
    public ColumnType readAs() {
        return readAs;
    }

    public String sqlName() {
        return name().replace('_', ' ');
    }
}
