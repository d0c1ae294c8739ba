package io.partita.planner.catalog.older;

import io.partita.parser.script.ScriptReader;
import java.util.List;
import java.util.Locale;

/**
 * Keeps the results of views with a rule such as {@code ttl STORED AS 1577836800}. Before 0.7.0 that column was a number, and now it is a time.
 * The store has a comment before each such example of a newer view.
 */
final class NumericTimes {
    private static final String MARK = "/* time */ ";

    private NumericTimes() {}

    /** The text that the store keeps of a query. */
    static String marked(String query) {
        return rewritten(query, true);
    }

    /** The query that a stored text means. A rule without the comment gets the type ANY. */
    static String unmarked(String stored) {
        return rewritten(stored, false);
    }

    private static String rewritten(String text, boolean marks) {
        if (!text.toUpperCase(Locale.ROOT).contains("STORED")) {
            return text;
        }
        List<ScriptReader.Piece> tokens = ScriptReader.tokens(text).toList();
        StringBuilder result = new StringBuilder(text);
        // From the end, so that the offsets of earlier tokens stay right.
        for (int at = tokens.size() - 1; at >= 4; at--) {
            int offset = tokens.get(at).offset();
            if (!Character.isDigit(tokens.get(at).text().charAt(0))
                    || !tokens.get(at - 1).text().equalsIgnoreCase("AS")
                    || !tokens.get(at - 2).text().equalsIgnoreCase("STORED")) {
                continue;
            }
            if (marks) {
                result.insert(offset, MARK);
            } else if (text.startsWith(MARK, offset - MARK.length())) {
                result.delete(offset - MARK.length(), offset);
            } else {
                ScriptReader.Piece name = tokens.get(firstOfRule(tokens, at));
                result.insert(name.offset() + name.text().length(), " ANY");
            }
        }
        return result.toString();
    }

    private static int firstOfRule(List<ScriptReader.Piece> tokens, int within) {
        int first = within;
        for (int depth = 0; first > 0; first--) {
            String before = tokens.get(first - 1).text();
            depth += before.equals(")") ? 1 : before.equals("(") ? -1 : 0;
            if (depth < 0 || (depth == 0 && before.equals(","))) {
                break;
            }
        }
        return first;
    }
}
