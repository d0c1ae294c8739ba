package io.partita.shell.source;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** What the fields of a CSV column hold. */
public enum ColumnType {
    /** Found out from the records. */
    AUTO,
    TEXT,
    /** Exact, up to 38 digits. */
    NUMBER,
    /** {@code true} or {@code false}, in any case; also yes and no, and 1 and 0. */
    BOOLEAN,
    /** A map, a list or any other JSON value. */
    JSON,
    /** Base64. */
    BINARY,
    /** A JSON list of texts. */
    STRING_SET,
    /** A JSON list of numbers. */
    NUMBER_SET,
    /** A JSON list of Base64 texts. */
    BINARY_SET,
    /** A text that begins with a day. A day such as 31.03.2026 is respelt as 2026-03-31. */
    DATE;

    /**
     * The type of a name as it is given on the command line.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ColumnType named(String name) {
        return switch (name.toUpperCase(Locale.ROOT).replace('-', '_').replace(' ', '_')) {
            case "AUTO" -> AUTO;
            case "TEXT", "STRING", "S" -> TEXT;
            case "NUMBER", "N" -> NUMBER;
            case "BOOLEAN", "BOOL" -> BOOLEAN;
            case "JSON", "MAP", "LIST", "M", "L" -> JSON;
            case "BINARY", "B" -> BINARY;
            case "STRING_SET", "SS" -> STRING_SET;
            case "NUMBER_SET", "NS" -> NUMBER_SET;
            case "BINARY_SET", "BS" -> BINARY_SET;
            case "DATE" -> DATE;
            default ->
                throw new IllegalArgumentException("there is no column type \"" + name + "\"; there are "
                        + Arrays.stream(values()).map(ColumnType::word).collect(Collectors.joining(", ")));
        };
    }

    /** The type of its values in an item. */
    public ColumnType stored() {
        return this == DATE ? TEXT : this;
    }

    /** The option that gives a column this type, ready to be pasted into a shell. */
    public String optionFor(String column) {
        return option(column + ":" + word());
    }

    /** The option with a list of columns and their types, ready to be pasted into a shell. */
    public static String option(String types) {
        return "--types " + (types.matches("[\\p{L}\\p{N}_.,:-]+") ? types : "'" + types.replace("'", "'\\''") + "'");
    }

    /** As it is written on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
