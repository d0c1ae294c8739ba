package io.partita.shell.transfer;

import io.partita.shell.json.JsonValues;
import io.partita.shell.print.JsonText;
import io.partita.shell.session.NamePattern;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON columns of a table. They take text as JSON text, so a string needs its quotes to stay one. */
record JsonColumns(Set<String> names) {

    static JsonColumns of(Connection connection, String table) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        Set<String> names = new HashSet<>();
        try (ResultSet rows = metadata.getColumns(null, null, NamePattern.of(table, metadata), "%")) {
            while (rows.next()) {
                if (rows.getString("TYPE_NAME").toUpperCase(Locale.ROOT).startsWith("JSON")) {
                    names.add(rows.getString("COLUMN_NAME"));
                }
            }
        }
        return new JsonColumns(names);
    }

    /**
     * The item with quotes around its strings in these columns.
     *
     * @param isAsStored whether the text of a map or a list is a string too. Otherwise it is JSON text already
     */
    Map<?, ?> quoted(Map<?, ?> item, boolean isAsStored) {
        if (names.isEmpty()) {
            return item;
        }
        Map<Object, @Nullable Object> quoted = new LinkedHashMap<>(item);
        for (String name : names) {
            if (item.get(name) instanceof String text && (isAsStored || !JsonValues.isDocument(text))) {
                quoted.put(name, JsonText.of(text));
            }
        }
        return quoted;
    }

    /** The columns in which an item has a string that an import would read as a map or a list. */
    List<String> withJsonText(Map<?, ?> item) {
        return names.stream()
                .filter(name -> item.get(name) instanceof String text && JsonValues.isDocument(text))
                .sorted()
                .toList();
    }

    /** The columns in which an item has JSON's null, which the dialect postgresql stores as a binary. */
    List<String> withNull(Map<?, ?> item) {
        return names.stream()
                .filter(name -> item.get(name) instanceof byte[] bytes
                        && Arrays.equals(bytes, "null".getBytes(StandardCharsets.UTF_8)))
                .sorted()
                .toList();
    }
}
