package io.partita.planner.values.type;

import java.nio.charset.StandardCharsets;

/** PostgreSQL's limit for names, which counts the bytes of UTF-8. */
public final class NameLength {
    public static final int LIMIT = 63;

    private NameLength() {}

    public static int of(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The longest beginning of a name that has whole characters, and at most so many bytes. */
    public static String cut(String name, int bytes) {
        int end = Math.min(name.length(), bytes);
        if (end > 0 && Character.isHighSurrogate(name.charAt(end - 1))) {
            end--;
        }
        while (of(name.substring(0, end)) > bytes) {
            end = name.offsetByCodePoints(end, -1);
        }
        return name.substring(0, end);
    }

    /** Joins a table, its columns and a suffix as PostgreSQL does. The longer of the first two loses its end until the name fits. */
    public static String joined(String table, String columns, String suffix) {
        int room = LIMIT - suffix.length() - (columns.isEmpty() ? 1 : 2);
        int ofColumns = Math.min(of(columns), Math.max(room / 2, room - of(table)));
        return cut(table, room - ofColumns) + (columns.isEmpty() ? "" : "_" + cut(columns, ofColumns)) + "_" + suffix;
    }
}
