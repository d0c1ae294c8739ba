package io.partita.shell.transfer;

import io.partita.shell.json.JsonValues;
import io.partita.shell.source.ColumnType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the columns of a CSV export whose types an import does not restore by itself. */
final class CsvLosses {
    /** Quotes tell these types apart, even within one column. */
    private static final Set<ColumnType> SCALARS = Set.of(ColumnType.TEXT, ColumnType.NUMBER, ColumnType.BOOLEAN);

    private final Map<String, SeenValues> columns = new LinkedHashMap<>();

    private static final class SeenValues {
        private final Set<ColumnType> types = EnumSet.noneOf(ColumnType.class);

        /** An import takes such a column for maps and lists. */
        private boolean isAllJsonText = true;

        private boolean hasNestedLoss;
    }

    void add(String name, @Nullable Object value) {
        if (value == null) {
            return;
        }
        SeenValues column = columns.computeIfAbsent(name, unused -> new SeenValues());
        column.isAllJsonText = column.isAllJsonText && value instanceof String text && JsonValues.isDocument(text);
        ColumnType type = ProposedType.of(value).readAs();
        column.types.add(type);
        column.hasNestedLoss |= type == ColumnType.JSON && hasSetOrBinary(value);
    }

    static boolean hasSetOrBinary(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.values().stream().anyMatch(CsvLosses::hasSetOrBinary);
        } else if (value instanceof List<?> list) {
            return list.stream().anyMatch(CsvLosses::hasSetOrBinary);
        }
        return value instanceof Set || value instanceof byte[];
    }

    /** Names each such column, with the option or the format that keeps its values. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        List<String> needed = new ArrayList<>();
        columns.forEach((name, column) -> {
            boolean isPlain = SCALARS.containsAll(column.types) && !column.isAllJsonText;
            String types = column.types.stream().map(ColumnType::word).collect(Collectors.joining(", "));
            if (!isPlain && column.types.size() > 1) {
                notes.add("column " + name + " has several types (" + types
                        + "), which an import of CSV cannot tell apart; export as .jsonl to keep them");
            } else if (column.hasNestedLoss) {
                notes.add(
                        "column " + name
                                + " has sets or binaries within maps or lists, which CSV turns into lists and text; export as .jsonl to keep them");
            } else if (!isPlain && !column.types.contains(ColumnType.JSON)) {
                needed.add(name + ":" + types);
            }
        });
        if (!needed.isEmpty()) {
            notes.add("CSV does not mark binaries, sets and text that looks like JSON; to read them back, import with "
                    + ColumnType.option(String.join(",", needed)) + ", or export as .jsonl");
        }
        return notes;
    }
}
