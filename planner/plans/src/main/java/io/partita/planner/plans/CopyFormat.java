package io.partita.planner.plans;

import java.util.Set;

/**
 * How the rows of COPY are written.
 *
 * @param nullText the field that stands for NULL
 * @param forceQuote the columns whose values CSV always quotes, or {@link #ALL_COLUMNS}
 * @param forceNotNull those in which the unquoted text of NULL is a text
 * @param forceNull those in which the quoted text of NULL is NULL too
 */
public record CopyFormat(
        Kind kind,
        char delimiter,
        String nullText,
        Header header,
        char quote,
        char escape,
        Set<String> forceQuote,
        Set<String> forceNotNull,
        Set<String> forceNull) {
    /** No column has an empty name. */
    public static final Set<String> ALL_COLUMNS = Set.of("");

    /** The binary format has no options. */
    public static final CopyFormat BINARY =
            new CopyFormat(Kind.BINARY, '\0', "", Header.NONE, '\0', '\0', Set.of(), Set.of(), Set.of());

    /** The values of the option FORMAT. */
    public enum Kind {
        TEXT,
        CSV,
        BINARY
    }

    /** What the first line is. */
    public enum Header {
        NONE,
        NAMES,
        /** Names that must be those of the columns. */
        MATCH
    }

    public boolean isCsv() {
        return kind == Kind.CSV;
    }

    public boolean isBinary() {
        return kind == Kind.BINARY;
    }

    /** Whether one of the sets of columns has a column. */
    public static boolean has(Set<String> columns, String column) {
        return columns.contains(column) || columns.equals(ALL_COLUMNS);
    }
}
