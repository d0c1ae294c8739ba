package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenSource;

/** Steps through the tokens of a text with the lexer. Every reader of SQL takes its tokens from here. For one thread. */
public final class TokenCursor {
    private final String text;
    private final boolean isSql;
    private final PartitaLexer lexer;
    private CommonToken token = new CommonToken(Token.INVALID_TYPE);

    /** Begins before the first token. In PartiQL, dollar quotes are part of a name. */
    public TokenCursor(String text, boolean isSql) {
        this.text = text;
        this.isSql = isSql;
        this.lexer = new PartitaLexer(new TextStream(text));
        lexer.removeErrorListeners();
    }

    /** Moves to the next token or block comment, and returns false at the end. */
    public boolean advance() {
        token = (CommonToken) lexer.nextToken();
        if (isSql) {
            DollarQuotes.read(text, token, lexer);
        }
        return token.getType() != Token.EOF;
    }

    /** Lets the present comment or hint end at an offset. Later tokens have no valid lines and columns. */
    public void extendTo(int end) {
        if (isHint()) {
            lexer.popMode();
        }
        token.setStopIndex(end - 1);
        lexer.getInputStream().seek(end);
    }

    public boolean isComment() {
        return token.getType() == PartitaLexer.COMMENT;
    }

    /** Whether the token is a parameter, or a literal text, number or binary. */
    public boolean isValue() {
        return switch (token.getType()) {
            case PartitaLexer.STRING,
                    PartitaLexer.NATIONAL_STRING,
                    PartitaLexer.ESCAPED_STRING,
                    PartitaLexer.UNTERMINATED_STRING,
                    PartitaLexer.BINARY,
                    PartitaLexer.INTEGER,
                    PartitaLexer.DECIMAL,
                    PartitaLexer.NAME_AFTER_NUMBER,
                    PartitaLexer.PARAMETER,
                    PartitaLexer.NUMBERED_PARAMETER -> true;
            default -> false;
        };
    }

    /** Whether the token opens a hint. */
    public boolean isHint() {
        return token.getType() == PartitaLexer.HINT_OPEN;
    }

    public int start() {
        return token.getStartIndex();
    }

    /** The offset after the token. */
    public int end() {
        return token.getStopIndex() + 1;
    }

    CommonToken token() {
        return token;
    }

    TokenSource source() {
        return lexer;
    }
}
