package io.partita.workbench;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The first records of a file, as an import would read them.
 *
 * @param columns in the order of the file
 * @param isWhole whether the file has no other records
 * @param notes the decisions of the import, and the records that it cannot read
 */
public record FilePreview(
        List<String> columns, List<Map<String, @Nullable Object>> items, boolean isWhole, List<String> notes) {

    Map<String, Object> document() {
        List<?> typed =
                items.stream().map(item -> TypedValues.of(item).get("M")).toList();
        return Map.of("columns", columns, "items", typed, "isWhole", isWhole, "notes", notes);
    }
}
