package io.partita.shell.source;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a CSV file is to be read.
 *
 * @param separator between fields; {@link #ANY_SEPARATOR} to find it out
 * @param header whether there is a record that names the columns
 * @param columns with a header, the columns to read (all if empty); without one, the columns of the file in order
 * @param types what is known of columns beforehand; AUTO and columns without an entry are {@code otherwise}
 * @param otherwise AUTO or TEXT
 * @param nullText what stands for NULL if it is not in quotes
 * @param decimals how numbers are written; null to find it out
 * @param rawText whether text keeps the apostrophe that escapes a formula
 * @param attributes the names that the table already has, declared or sampled
 */
public record CsvOptions(
        char separator,
        boolean header,
        List<String> columns,
        Map<String, ColumnType> types,
        ColumnType otherwise,
        String nullText,
        @Nullable DecimalStyle decimals,
        boolean rawText,
        Set<String> attributes) {
    /** What stands for NULL in the files that an export writes. */
    public static final String NULL_TEXT = "\\N";

    /** Comma, semicolon, tab or bar, whichever the file has. */
    public static final char ANY_SEPARATOR = '\0';

    public static final CsvOptions DEFAULT =
            new CsvOptions(ANY_SEPARATOR, true, List.of(), Map.of(), ColumnType.AUTO, NULL_TEXT);

    public CsvOptions {
        columns = List.copyOf(columns);
        types = Map.copyOf(types);
        attributes = Set.copyOf(attributes);
        if (!header && columns.isEmpty()) {
            throw new IllegalArgumentException("a file without a header needs column names: --columns");
        }
    }

    /** Options for a file that tells by itself how its numbers are written. */
    public CsvOptions(
            char separator,
            boolean header,
            List<String> columns,
            Map<String, ColumnType> types,
            ColumnType otherwise,
            String nullText) {
        this(separator, header, columns, types, otherwise, nullText, null, false, Set.of());
    }

    /** Returns the type that is given for a column, or AUTO. */
    public ColumnType type(String column) {
        ColumnType type = types.getOrDefault(column, ColumnType.AUTO);
        return type == ColumnType.AUTO ? otherwise : type;
    }
}
