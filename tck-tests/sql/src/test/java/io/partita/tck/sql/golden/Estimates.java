package io.partita.tck.sql.golden;

import java.util.regex.Pattern;

/**
 * Estimates depend on counts that the catalog asks for again now and then, so they may change while a file is being run.
 * Golden files show a … in their place, and leave out the total.
 */
final class Estimates {
    private static final Pattern LINE = Pattern.compile("(\\bestimate: )[^'\n]*");
    private static final Pattern JSON = Pattern.compile("(\"estimate\":)\\{[^}]*\\}");
    private static final Pattern TOTAL = Pattern.compile("\n  total: .*|,\"total\":\\{\"readUnits[^}]*\\}");
    private static final Pattern UNITS = Pattern.compile("[0-9.]+ read units?\\b(?! and\\b|, over\\b)");
    private static final Pattern ITEMS = Pattern.compile("(read units for )[0-9]+( items?)");

    private Estimates() {}

    /** Whether a line is the total, or advice to order a key, which depends on the store. */
    static boolean isLeftOut(String line) {
        return line.startsWith("'  total: ") || line.startsWith("'  advice: ") || line.startsWith("to avoid it: ");
    }

    static String hidden(String text) {
        String line = LINE.matcher(TOTAL.matcher(text).replaceAll("")).replaceAll("$1…");
        String json = JSON.matcher(line).replaceAll("$1…");
        String units = UNITS.matcher(json).replaceAll("… read units");
        return ITEMS.matcher(units).replaceAll("$1…$2");
    }
}
