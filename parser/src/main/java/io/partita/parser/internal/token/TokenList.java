package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.RuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenSource;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.Nullable;

/** All tokens of a statement, read at once: they are looked at before the parser is. The last one is the end. */
public final class TokenList implements TokenStream {
    /** A token takes up to 400 bytes with its share of the parser's tree, which must leave room in the heap. */
    private static final long MOST_TOKENS = Runtime.getRuntime().maxMemory() / 700;

    private final TokenSource lexer;
    private final CommonToken[] tokens;
    private int index;
    private int @Nullable [] parameters;

    private TokenList(TokenSource lexer, CommonToken[] tokens) {
        this.lexer = lexer;
        this.tokens = tokens;
    }

    public static TokenList of(Source source) {
        return of(source, true);
    }

    /**
     * Cuts a text into tokens.
     *
     * @param isSql whether dollar quotes begin a text; in PartiQL they are part of a name
     */
    public static TokenList of(Source source, boolean isSql) {
        TokenCursor cursor = new TokenCursor(source.text(), isSql);
        List<CommonToken> tokens = new ArrayList<>();
        CommonToken token;
        do {
            cursor.advance();
            token = cursor.token();
            if (cursor.isComment()) {
                continue;
            }
            if (tokens.size() > MOST_TOKENS) {
                throw source.failure(
                        token,
                        "the statement has more than " + MOST_TOKENS
                                + " words and signs; split it, pass long lists as parameters, or give Java more heap");
            }
            token.setTokenIndex(tokens.size());
            tokens.add(token);
        } while (token.getType() != Token.EOF);
        return new TokenList(cursor.source(), tokens.toArray(CommonToken[]::new));
    }

    @Override
    public CommonToken get(int at) {
        return tokens[at];
    }

    /** The type of the token at an index, which may lie outside the statement. */
    public int type(int at) {
        return at >= 0 && at < tokens.length ? tokens[at].getType() : Token.EOF;
    }

    /** The first parameter, if there is one. */
    public Optional<Token> firstParameter() {
        int[] found = parameters();
        return found.length == 0 ? Optional.empty() : Optional.of(tokens[found[0]]);
    }

    /** How many parameters stand before the one at an index. */
    public int parameterIndex(int at) {
        if (parameters == null) {
            parameters = parameters();
        }
        return Arrays.binarySearch(parameters, at);
    }

    private int[] parameters() {
        int[] found = new int[8];
        int count = 0;
        for (int i = 0; i < tokens.length; i++) {
            if (type(i) == PartitaLexer.PARAMETER) {
                found = count == found.length ? Arrays.copyOf(found, 2 * count) : found;
                found[count++] = i;
            }
        }
        return Arrays.copyOf(found, count);
    }

    public void setType(int at, int type) {
        tokens[at].setType(type);
    }

    @Override
    public @Nullable Token LT(int distance) {
        if (distance == 1) {
            return tokens[index];
        }
        int at = distance > 0 ? index + distance - 1 : index + distance;
        return at < 0 ? null : tokens[Math.min(at, tokens.length - 1)];
    }

    @Override
    public int LA(int distance) {
        Token token = LT(distance);
        return token == null ? Token.INVALID_TYPE : token.getType();
    }

    @Override
    public void consume() {
        if (index < tokens.length - 1) {
            index++;
        }
    }

    @Override
    public int mark() {
        return 0;
    }

    @Override
    public void release(int marker) {
        // All tokens stay.
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public void seek(int to) {
        index = to;
    }

    @Override
    public int size() {
        return tokens.length;
    }

    @Override
    public TokenSource getTokenSource() {
        return lexer;
    }

    @Override
    public String getSourceName() {
        return UNKNOWN_SOURCE_NAME;
    }

    @Override
    public String getText() {
        return getText(Interval.of(0, tokens.length - 1));
    }

    @Override
    public String getText(RuleContext context) {
        return getText(context.getSourceInterval());
    }

    @Override
    public String getText(Token first, Token last) {
        return getText(Interval.of(first.getTokenIndex(), last.getTokenIndex()));
    }

    @Override
    public String getText(Interval interval) {
        StringBuilder text = new StringBuilder();
        for (int i = interval.a; i <= interval.b; i++) {
            text.append(tokens[i].getText());
        }
        return text.toString();
    }

    /** The same without the tokens at some indexes. */
    public TokenList without(BitSet dropped) {
        return withMarks(Map.of(), dropped);
    }

    /** The remaining tokens with marks among them, which tell the grammar what follows. The map has their types by the index of the next token. */
    public TokenList withMarks(Map<Integer, Integer> marks, BitSet dropped) {
        List<CommonToken> all = new ArrayList<>(tokens.length + marks.size());
        for (int at = dropped.nextClearBit(0); at < tokens.length; at = dropped.nextClearBit(at + 1)) {
            if (marks.containsKey(at)) {
                CommonToken mark = new CommonToken(tokens[at]);
                mark.setType(marks.get(at));
                mark.setTokenIndex(all.size());
                all.add(mark);
            }
            tokens[at].setTokenIndex(all.size());
            all.add(tokens[at]);
        }
        return new TokenList(lexer, all.toArray(CommonToken[]::new));
    }

    /** Whether a token is this word without quotes, and no keyword. */
    public boolean isName(int at, String word) {
        return type(at) == PartitaLexer.IDENTIFIER && get(at).getText().equalsIgnoreCase(word);
    }
}
