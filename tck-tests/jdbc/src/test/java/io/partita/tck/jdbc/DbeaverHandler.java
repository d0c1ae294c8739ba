package io.partita.tck.jdbc;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** How DBeaver's provider for PostgreSQL reads and binds the values of a column. It goes by the type, and never by the class of a value. */
enum DbeaverHandler {
    TEXT,
    JSON,
    NUMBER,
    BOOLEAN,
    BYTES,
    TIMESTAMP;

    static DbeaverHandler of(String type) {
        return switch (type) {
            case "text", "varchar" -> TEXT;
            case "jsonb" -> JSON;
            case "numeric", "int4", "int8" -> NUMBER;
            case "bool" -> BOOLEAN;
            case "bytea" -> BYTES;
            case "timestamptz" -> TIMESTAMP;
            default -> throw new IllegalArgumentException("the replay has no handler for the type " + type);
        };
    }

    /** The text of a cell, as the grid shows it and the export writes it. */
    @Nullable
    String read(ResultSet row, int column) throws SQLException {
        Object value = this == JSON ? row.getString(column) : row.getObject(column);
        if (value instanceof byte[] bytes) {
            return this == BYTES ? HexFormat.of().formatHex(bytes) : new String(bytes, StandardCharsets.UTF_8);
        }
        return value == null ? null : value.toString();
    }

    /** Binds a text that is typed, imported or copied. */
    void bind(PreparedStatement statement, int index, String text) throws SQLException {
        switch (this) {
            case TEXT -> statement.setString(index, text);
            case JSON -> statement.setObject(index, text, Types.OTHER);
            case NUMBER -> statement.setBigDecimal(index, new BigDecimal(text));
            case BOOLEAN -> statement.setBoolean(index, Boolean.parseBoolean(text));
            case BYTES -> statement.setBytes(index, HexFormat.of().parseHex(text));
            case TIMESTAMP -> statement.setTimestamp(index, Timestamp.valueOf(text));
        }
    }
}
