package io.partita.tck.sql.golden;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.partita.tck.sql.oracle.Oracle;
import io.partita.tck.sql.value.JavaObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Writes a result of pgjdbc as golden files have it: arrays and JSON as lists and maps, and instants in ISO 8601. */
final class PgjdbcRows {
    private static final JsonFactory JSON = new JsonFactory();
    private static final DateTimeFormatter INSTANT = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX");

    private PgjdbcRows() {}

    static List<String> lines(ResultSet rows) throws SQLException {
        int width = rows.getMetaData().getColumnCount();
        StringJoiner labels = new StringJoiner(" | ");
        for (int column = 1; column <= width; column++) {
            labels.add(rows.getMetaData().getColumnLabel(column));
        }
        List<String> lines = new ArrayList<>(List.of(labels.toString()));
        while (rows.next()) {
            List<Object> values = new ArrayList<>();
            for (int column = 1; column <= width; column++) {
                values.add(JavaObjects.read(value(rows, column, false)));
            }
            lines.add(Oracle.text(values));
        }
        return lines;
    }

    private static @Nullable Object value(ResultSet rows, int column, boolean isElement) throws SQLException {
        String text = rows.getString(column);
        if (text == null) {
            return null;
        }
        String type = rows.getMetaData().getColumnTypeName(column);
        return switch (type) {
            case "bool", "bytea" -> rows.getObject(column);
            case "int2", "int4", "int8", "serial", "bigserial", "oid", "float4", "float8", "numeric" ->
                rows.getBigDecimal(column);
            case "json", "jsonb" -> document(text, isElement);
            case "timestamptz" -> INSTANT.format(rows.getObject(column, OffsetDateTime.class));
            default -> type.startsWith("_") ? elements(rows.getArray(column).getResultSet()) : text;
        };
    }

    private static List<@Nullable Object> elements(ResultSet array) throws SQLException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (array.next()) {
            elements.add(value(array, 2, true));
        }
        return elements;
    }

    /** Partita's driver gives JSON's null as its text, and a JSON string too unless it is an element of an array. */
    private static @Nullable Object document(String text, boolean isElement) {
        try (JsonParser json = JSON.createParser(text)) {
            JsonToken first = json.nextToken();
            return first == JsonToken.VALUE_NULL || (first == JsonToken.VALUE_STRING && !isElement)
                    ? text
                    : member(json);
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    private static @Nullable Object member(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> members = new HashMap<>();
                while (json.nextValue() != JsonToken.END_OBJECT) {
                    members.put(json.currentName(), member(json));
                }
                yield members;
            }
            case START_ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(member(json));
                }
                yield elements;
            }
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_STRING -> json.getText();
            default -> json.getDecimalValue();
        };
    }
}
