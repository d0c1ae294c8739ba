package io.partita.workbench;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an import would make of a whole file.
 *
 * @param columns in the order of the file
 * @param types the names of all types that a column of a new table can get
 * @param items the first records
 * @param notes the decisions of the import
 * @param problems the first records that it cannot read
 */
public record FilePreview(
        List<Column> columns,
        List<String> types,
        List<Map<String, @Nullable Object>> items,
        long count,
        List<String> notes,
        List<String> problems) {
    /**
     * A column with its proposed type.
     *
     * @param values how many records have a value
     */
    public record Column(String name, String type, long values, boolean isKey) {}

    Map<String, Object> document() {
        return Map.of(
                "columns",
                        columns.stream()
                                .map(column -> Map.of(
                                        "name",
                                        column.name(),
                                        "type",
                                        column.type(),
                                        "values",
                                        column.values(),
                                        "isKey",
                                        column.isKey()))
                                .toList(),
                "types", types,
                "items",
                        items.stream()
                                .map(item -> TypedValues.of(item).get("M"))
                                .toList(),
                "count", count,
                "notes", notes,
                "problems", problems);
    }
}
