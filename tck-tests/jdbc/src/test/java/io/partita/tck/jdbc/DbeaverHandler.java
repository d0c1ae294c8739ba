package io.partita.tck.jdbc;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HexFormat;

/**
 * How DBeaver converts the values of a column. It follows the choices of {@code JDBCStandardValueHandlerProvider},
 * {@code JDBCNumberValueHandler} and {@code JDBCStringValueHandler} in DBeaver's source. They look at the JDBC type and the
 * scale, and never at the class of a value.
 */
enum DbeaverHandler {
    TEXT,
    DOUBLE,
    LONG,
    DECIMAL,
    BOOLEAN,
    BYTES;

    static DbeaverHandler of(int type, int scale) {
        return switch (type) {
            case Types.VARCHAR -> TEXT;
            case Types.DECIMAL, Types.DOUBLE -> scale > 0 ? DOUBLE : DECIMAL;
            case Types.NUMERIC -> DECIMAL;
            case Types.INTEGER, Types.BIGINT -> LONG;
            case Types.BOOLEAN -> BOOLEAN;
            case Types.VARBINARY -> BYTES;
            default -> throw new IllegalArgumentException("the replay has no handler for the JDBC type " + type);
        };
    }

    /** The value for a cell that is typed, imported or copied. */
    Object convert(Object value) {
        if (this == TEXT) {
            return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
        }
        return value instanceof String text ? parse(text) : value;
    }

    private Object parse(String text) {
        return switch (this) {
            case TEXT -> text;
            case DOUBLE -> Double.valueOf(text);
            case LONG -> Long.valueOf(text);
            case DECIMAL -> new BigDecimal(text);
            case BOOLEAN -> Boolean.valueOf(text);
            case BYTES -> HexFormat.of().parseHex(text);
        };
    }

    void bind(PreparedStatement statement, int index, Object cell) throws SQLException {
        Object value = convert(cell);
        if (value instanceof String text) {
            statement.setString(index, text);
        } else if (value instanceof BigDecimal number) {
            statement.setBigDecimal(index, number);
        } else if (value instanceof Double number) {
            statement.setDouble(index, number);
        } else if (value instanceof Number number) {
            statement.setLong(index, number.longValue());
        } else if (value instanceof Boolean truth) {
            statement.setBoolean(index, truth);
        } else {
            statement.setBytes(index, (byte[]) value);
        }
    }
}
