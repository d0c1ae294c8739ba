package io.partita.jdbc.metadata;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pattern of names as {@link java.sql.DatabaseMetaData} has it: {@code %} for any characters, {@code _} for one, a
 * backslash before either for itself. Names are compared as they are stored, case included.
 */
public final class SearchPattern {
    /** What {@link java.sql.DatabaseMetaData#getSearchStringEscape} says. */
    public static final String ESCAPE = "\\";

    private final @Nullable Pattern pattern;
    private final @Nullable String text;

    /**
     * A pattern.
     *
     * @param pattern null for every name
     */
    public SearchPattern(@Nullable String pattern) {
        this.pattern = pattern == null || pattern.equals("%") ? null : compile(pattern);
        this.text = pattern;
    }

    /** The name that the pattern spells, an underscore taken for itself; null if it has a {@code %}. */
    @Nullable
    String asName() {
        return text == null || text.isEmpty() || text.contains("%") ? null : text.replace(ESCAPE, "");
    }

    public boolean matches(String name) {
        return pattern == null || pattern.matcher(name).matches();
    }

    /** Whether something that has no name matches: without a pattern, with the empty one, and with {@code %}. */
    public static boolean matchesNothing(@Nullable String pattern) {
        return pattern == null || pattern.isEmpty() || pattern.equals("%");
    }

    /** Whether a pattern of schemas selects the tables. SQL finds them in {@code public}, also where metadata names no schema. */
    public static boolean matchesSchema(@Nullable String pattern) {
        return matchesNothing(pattern) || Stream.of("public", "PUBLIC").anyMatch(new SearchPattern(pattern)::matches);
    }

    private static Pattern compile(String pattern) {
        StringBuilder regex = new StringBuilder("(?>");
        for (int i = 0; i < pattern.length(); i++) {
            char sign = pattern.charAt(i);
            if (sign == '%') {
                // The first match of a part is as good as any. Trying the others would multiply the time for each %.
                regex.append(regex.toString().endsWith(".*?") ? "" : ")(?>.*?");
            } else if (sign == '_') {
                regex.append('.');
            } else if (sign == '\\' && i + 1 < pattern.length()) {
                i++;
                regex.append(Pattern.quote(String.valueOf(pattern.charAt(i))));
            } else {
                regex.append(Pattern.quote(String.valueOf(sign)));
            }
        }
        return Pattern.compile(regex + "\\z)", Pattern.DOTALL);
    }
}
