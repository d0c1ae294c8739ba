package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.Expectations;
import io.partita.parser.internal.diagnosis.Grammar;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.SyntaxFailure;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Position;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ErrorNode;
import org.antlr.v4.runtime.tree.ParseTreeListener;
import org.antlr.v4.runtime.tree.TerminalNode;

/** The way from the body of a DO to its tree, and the words for its mistakes. For one thread. */
public final class BlockReader {
    /** A block within a block lies three rules deeper. */
    private static final int MOST_RULES = 300;

    private final Source source;
    private final TokenList tokens;

    private BlockReader(String text) {
        this.source = new Source(text);
        this.tokens = TokenList.of(source);
    }

    /**
     * Reads a body. Its positions are those in the whole DO.
     *
     * @throws SyntaxFailure if it is no block
     */
    public static BlockStep.Block read(StringLiteral body) {
        return new BlockReader(blanksBefore(body) + body.value()).read();
    }

    private static String blanksBefore(StringLiteral body) {
        Position at = body.position();
        int quote = Math.max(1, (at.length() - body.value().length()) / 2);
        return " ".repeat(Math.max(0, at.offset() - (at.line() - 1) - (at.column() - 1)))
                + "\n".repeat(Math.max(0, at.line() - 1))
                + " ".repeat(Math.max(0, at.column() - 1) + quote);
    }

    private BlockStep.Block read() {
        BlockWords.resolve(source, tokens);
        PartitaParser.BlockTextContext text = Grammar.parse(
                tokens,
                parser -> {
                    parser.addParseListener(new DepthBound());
                    return parser.blockText();
                },
                this::explain);
        return new BlockBuilder(source, tokens).block(text.block());
    }

    private SyntaxFailure explain(Expectations.Mistake mistake) {
        int first = mistake.at();
        while (first > 0 && !endsClause(tokens.type(first - 1))) {
            first--;
        }
        if (tokens.type(first) == PartitaLexer.CASE) {
            return source.unsupported(
                    tokens.get(first), "CASE as a statement is not supported; write IF … ELSIF … END IF");
        }
        // The head of FOREACH passes as a statement of SQL, so its mistake shows only at the END.
        for (int word = 0; word < first; word++) {
            if (tokens.isName(word, "FOREACH") && endsClause(tokens.type(word - 1))) {
                return source.unsupported(
                        tokens.get(word), "FOREACH is not supported; write FOR x IN SELECT unnest(array) LOOP");
            }
        }
        Token at = tokens.get(mistake.at());
        String found = at.getType() == Token.EOF ? "the block ends too early" : "this is out of place in the block";
        return source.failure(at, found + "; " + cure(mistake, tokens.type(first)));
    }

    private static boolean endsClause(int type) {
        return switch (type) {
            case PartitaLexer.SEMICOLON, PartitaLexer.BEGIN, PartitaLexer.THEN, PartitaLexer.ELSE, PartitaLexer.LOOP ->
                true;
            default -> false;
        };
    }

    private static String cure(Expectations.Mistake mistake, int firstOfStep) {
        if (mistake.at() == 0) {
            return "a block is [DECLARE …] BEGIN … END";
        } else if (mistake.types().size() == 1 && firstOfStep == PartitaLexer.END) {
            return mistake.types().contains(PartitaLexer.IF)
                    ? "an IF is still open; write END IF"
                    : "a loop is still open; write END LOOP";
        }
        return switch (firstOfStep) {
            case PartitaLexer.IF, PartitaLexer.ELSIF -> "write IF condition THEN … [ELSIF …] [ELSE …] END IF;";
            case PartitaLexer.FOR, PartitaLexer.WHILE ->
                "write WHILE condition, FOR name IN 1..9 or FOR name IN query, and then LOOP … END LOOP;";
            case PartitaLexer.RAISE -> "write RAISE [level] 'text with %', value [USING option = value];";
            case PartitaLexer.EXCEPTION, PartitaLexer.WHEN -> "write EXCEPTION WHEN condition [OR condition] THEN …";
            case PartitaLexer.GET -> "write GET DIAGNOSTICS name = ROW_COUNT;";
            case PartitaLexer.RETURN -> "a block returns no value; write RETURN;";
            default ->
                "each statement ends with a semicolon, an assignment sets a whole variable, and BEGIN, IF and LOOP each need their END";
        };
    }

    /** Only here do words other than CASE make the parser call itself, so a scan of the tokens could not bound its depth. */
    private final class DepthBound implements ParseTreeListener {
        @Override
        public void enterEveryRule(ParserRuleContext rule) {
            if (rule.depth() > MOST_RULES) {
                throw source.failure(rule.start, "the block is nested too deeply; split it");
            }
        }

        @Override
        public void exitEveryRule(ParserRuleContext rule) {}

        @Override
        public void visitTerminal(TerminalNode node) {}

        @Override
        public void visitErrorNode(ErrorNode node) {}
    }
}
