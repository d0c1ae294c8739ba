package io.partita.parser.script;

import io.partita.parser.internal.token.TokenCursor;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the statements or the words of a text from its beginning. Where comments nest, the caller {@linkplain NestedComments flattens}
 * them first. An open quote or comment reaches to the end of the text, and is left for the parser to refuse. For one thread.
 */
public final class ScriptReader {
    private final String text;
    private final TokenCursor tokens;

    /** A token, or a statement without its semicolon and the comments around it, and the offset at which it begins. */
    public record Piece(String text, int offset) {}

    public ScriptReader(String text) {
        this.text = text;
        this.tokens = new TokenCursor(text, true);
    }

    /** Splits a text into its statements that are not empty. The stream reads only as far as its caller does. */
    public static Stream<Piece> statements(String text) {
        int end = text.length() - (text.endsWith(";") ? 1 : 0);
        boolean isOne = end > 0
                && isVisibleAscii(text.charAt(0))
                && isVisibleAscii(text.charAt(end - 1))
                && text.lastIndexOf(';', end - 1) < 0
                && !text.contains("--")
                && !text.contains("/*");
        // A statement with a cached plan would otherwise pay for the lexer.
        return isOne
                ? Stream.of(new Piece(text.substring(0, end), 0))
                : Stream.generate(new ScriptReader(text)::nextStatement).takeWhile(Objects::nonNull);
    }

    private static boolean isVisibleAscii(char sign) {
        return sign > ' ' && sign <= '~';
    }

    private @Nullable Piece nextStatement() {
        int first = -1;
        int last = 0;
        while (advance()) {
            if (text.charAt(tokens.start()) != ';') {
                first = first < 0 ? tokens.start() : first;
                last = tokens.end();
            } else if (first >= 0) {
                break;
            }
        }
        return first < 0 ? null : new Piece(text.substring(first, last), first);
    }

    /** Returns the next token outside of parentheses and hints, in capitals. It is empty at the end. */
    public String nextWord() {
        for (int depth = 0; advance(); ) {
            char sign = text.charAt(tokens.start());
            depth += sign == '(' ? 1 : sign == ')' ? -1 : 0;
            if (depth == 0 && !tokens.isHint()) {
                return token().toUpperCase(Locale.ROOT);
            }
        }
        return "";
    }

    /** Returns the tokens of a text that stand outside of comments. */
    public static Stream<Piece> tokens(String text) {
        ScriptReader reader = new ScriptReader(text);
        return Stream.generate(() -> reader.advance() ? new Piece(reader.token(), reader.tokens.start()) : null)
                .takeWhile(Objects::nonNull);
    }

    /** The offset after the word that was read last. */
    public int offset() {
        return tokens.end();
    }

    /** Returns a text with replacements for some of its tokens. */
    public static String replace(String text, Map<String, String> replacements) {
        return replace(text, token -> replacements.getOrDefault(token, token));
    }

    /** Returns a text in which each token outside of comments has been edited. */
    public static String replace(String text, UnaryOperator<String> edit) {
        ScriptReader reader = new ScriptReader(text);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        while (reader.advance()) {
            result.append(text, copied, reader.tokens.start()).append(edit.apply(reader.token()));
            copied = reader.offset();
        }
        return result.append(text, copied, text.length()).toString();
    }

    private String token() {
        return text.substring(tokens.start(), tokens.end());
    }

    /** Skips comments, and takes a hint as one token. */
    private boolean advance() {
        while (tokens.advance()) {
            if (tokens.isHint()) {
                int closing = text.indexOf("*/", tokens.end());
                tokens.extendTo(closing < 0 ? text.length() : closing + "*/".length());
            }
            if (!tokens.isComment()) {
                return true;
            }
        }
        return false;
    }
}
