package io.partita.parser.script;

import io.partita.parser.internal.token.TokenCursor;
import java.util.Arrays;

/**
 * Turns comments that nest into comments that do not. All other readers of SQL end a comment at its first closing mark, also
 * in the text of a stored view.
 */
public final class NestedComments {
    private static final String OPEN = "/*";
    private static final String CLOSE = "*/";

    private NestedComments() {}

    /** Replaces each inner comment by blanks, so that positions stay valid. A comment without its last closing mark stays open. */
    public static String flatten(String text) {
        int first = text.indexOf(OPEN);
        if (first < 0 || text.indexOf(OPEN, first + 1) < 0) {
            return text;
        }
        char[] flat = text.toCharArray();
        TokenCursor tokens = new TokenCursor(text, true);
        while (tokens.advance()) {
            if (tokens.isComment() || tokens.isHint()) {
                tokens.extendTo(blankInner(text, tokens.start(), flat));
            }
        }
        return new String(flat);
    }

    /** Takes a text whose comments do not nest, and returns one that means the same whether they nest or not. */
    public static String withoutInnerOpenings(String text) {
        StringBuilder plain = new StringBuilder(text);
        TokenCursor tokens = new TokenCursor(text, true);
        while (tokens.advance()) {
            if (text.startsWith(OPEN, tokens.start()) && (tokens.isComment() || tokens.isHint())) {
                int end = text.indexOf(CLOSE, tokens.start() + OPEN.length());
                for (int at = text.indexOf(OPEN, tokens.start() + 1);
                        at >= 0 && at < end;
                        at = text.indexOf(OPEN, at + 1)) {
                    plain.setCharAt(at, ' ');
                }
            }
        }
        return plain.toString();
    }

    /** Returns the offset after the comment. */
    private static int blankInner(String text, int start, char[] flat) {
        int at = start + OPEN.length();
        for (int depth = 1; depth > 0 && at < text.length(); ) {
            int change = text.startsWith(OPEN, at) ? 1 : text.startsWith(CLOSE, at) ? -1 : 0;
            int next = at + (change == 0 ? 1 : 2);
            if ((depth > 1 || change > 0) && flat[at] != '\n') {
                Arrays.fill(flat, at, next, ' ');
            }
            depth += change;
            at = next;
        }
        return at;
    }
}
