package io.partita.pgwire.query;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Steps through the tokens of a text without parsing it. Comments are skipped; a quoted text or name is one token. */
final class QueryText {
    private static final Pattern DOLLAR_QUOTE =
            Pattern.compile("\\$(?:[\\p{IsAlphabetic}_][\\p{IsAlphabetic}\\p{Nd}_]*+)?\\$");

    private final String text;
    private int start;
    private int end;

    /** A statement without its semicolon and the comments around it, and where it begins. */
    record Piece(String text, int offset) {}

    QueryText(String text) {
        this.text = text;
    }

    /** The next statement that is not empty, or null. */
    @Nullable
    Piece nextStatement() {
        int first = -1;
        int last = 0;
        while (next()) {
            if (text.charAt(start) != ';') {
                first = first < 0 ? start : first;
                last = end;
            } else if (first >= 0) {
                break;
            }
        }
        return first < 0 ? null : new Piece(text.substring(first, last), first);
    }

    /** The next token outside of parentheses, in capitals; empty at the end. */
    String nextWord() {
        for (int depth = 0; next(); ) {
            char sign = text.charAt(start);
            depth += sign == '(' ? 1 : sign == ')' ? -1 : 0;
            if (depth == 0) {
                return text.substring(start, end).toUpperCase(Locale.ROOT);
            }
        }
        return "";
    }

    /** The text with replacements for some tokens. */
    String replacing(Map<String, String> replacements) {
        StringBuilder result = new StringBuilder();
        for (int copied = 0; next(); copied = end) {
            String token = text.substring(start, end);
            result.append(text, copied, start).append(replacements.getOrDefault(token, token));
        }
        return result.toString();
    }

    private boolean next() {
        for (start = end; start < text.length(); ) {
            char sign = text.charAt(start);
            if (Character.isWhitespace(sign)) {
                start++;
            } else if (text.startsWith("--", start)) {
                while (start < text.length() && text.charAt(start) != '\n' && text.charAt(start) != '\r') {
                    start++;
                }
            } else if (text.startsWith("/*", start)
                    && !text.startsWith("+", start + 2)
                    && text.indexOf("*/", start + 2) >= 0) {
                start = after("*/", start + 2);
            } else {
                end = endOfToken(sign);
                return true;
            }
        }
        return false;
    }

    private int endOfToken(char first) {
        if (first == '\'' || first == '"') {
            return endOfQuoted(start, false);
        } else if ((first == 'E' || first == 'e') && text.startsWith("'", start + 1)) {
            return endOfQuoted(start + 1, true);
        } else if (text.startsWith("/*", start)) {
            return after("*/", start + 2);
        } else if (first == '$') {
            Matcher quote = DOLLAR_QUOTE.matcher(text).region(start, text.length());
            if (quote.lookingAt()) {
                return after(quote.group(), quote.end());
            }
        }
        int at = start;
        while (at < text.length() && isOfWord(text.charAt(at))) {
            at++;
        }
        return Math.max(at, start + 1);
    }

    private static boolean isOfWord(char sign) {
        return Character.isLetterOrDigit(sign) || sign == '_' || sign == '$';
    }

    private int endOfQuoted(int opening, boolean hasEscapes) {
        char quote = text.charAt(opening);
        for (int at = opening + 1; at < text.length() - 1; at++) {
            char sign = text.charAt(at);
            if ((hasEscapes && sign == '\\') || (sign == quote && text.charAt(at + 1) == quote)) {
                at++;
            } else if (sign == quote) {
                return at + 1;
            }
        }
        return text.length();
    }

    private int after(String closing, int from) {
        int found = text.indexOf(closing, from);
        return found < 0 ? text.length() : found + closing.length();
    }
}
