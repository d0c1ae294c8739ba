package io.partita.parser.script;

import io.partita.parser.internal.token.TokenCursor;
import org.jspecify.annotations.Nullable;

/** The text of a statement without its values and comments, which may stand in a log. Statements that differ only in literals have the same one. */
public final class MaskedText {
    private static final int MOST_CHARACTERS = 2_000;

    private volatile @Nullable String kept;

    /** Masks the first statement that is given. Later ones must differ from it only in their literals. */
    public String ofShape(String statement) {
        String masked = kept;
        if (masked == null) {
            masked = of(statement);
            kept = masked;
        }
        return masked;
    }

    /** Replaces each literal and parameter by {@code $1}, {@code $2} and so on, and cuts a long text. */
    public static String of(String statement) {
        TokenCursor tokens = new TokenCursor(statement, true);
        StringBuilder masked = new StringBuilder();
        int values = 0;
        for (int end = 0; masked.length() <= MOST_CHARACTERS && tokens.advance(); ) {
            if (!tokens.isComment() && statement.charAt(tokens.start()) != ';') {
                masked.append(end > 0 && tokens.start() > end ? " " : "");
                end = tokens.end();
                masked.append(tokens.isValue() ? "$" + ++values : statement.substring(tokens.start(), end));
            }
        }
        return cut(masked.toString());
    }

    /** Shortens a text to the length of a masked one. */
    public static String cut(String text) {
        return cut(text, MOST_CHARACTERS);
    }

    public static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, text.offsetByCodePoints(most, -1)) + "…";
    }
}
