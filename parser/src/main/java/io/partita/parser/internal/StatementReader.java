package io.partita.parser.internal;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Statement;
import java.util.function.Consumer;

/** The whole way from text to tree: tokens, checks, grammar, tree. Stateless. */
public final class StatementReader {
    /** How words and signs are read. */
    public enum Spelling {
        PARTIQL,
        /** With the spellings of other databases, some of which mean something else in PartiQL. */
        SQL,
        /** As SQL, but MISSING is a name, and the names that a query gives its tables are put in lower case. */
        POSTGRESQL,
        /** As POSTGRESQL, and unquoted names outside of paths are put in lower case. */
        FOLDED;

        boolean isPostgresql() {
            return this == POSTGRESQL || this == FOLDED;
        }
    }

    private StatementReader() {}

    /**
     * Reads one statement.
     *
     * @param maximumDepth how deep brackets and CASE may be nested; the parser's recursion depends on nothing else
     * @throws SyntaxFailure if the text is not a statement
     */
    public static Statement read(String text, int maximumDepth, Spelling spelling) {
        return read(text, maximumDepth, spelling, path -> {});
    }

    /** The same, which reports each path that stands for a value. */
    public static Statement read(String text, int maximumDepth, Spelling spelling, Consumer<PathExpression> onPath) {
        boolean isSql = spelling != Spelling.PARTIQL;
        Source source = new Source(text);
        TokenList written = TokenList.of(source, isSql);
        if (isSql) {
            LeadingWords.resolve(written);
        }
        if (isSql && SessionWords.resolve(source, written)) {
            return new SessionBuilder(source, written).read();
        }
        if (spelling.isPostgresql()) {
            written = new ImpliedClauses(ForeignSpellings.withoutDatabase(written)).without();
            NumberedParameters.read(source, written);
        }
        TokenList tokens = isSql ? ForeignSpellings.reduce(written) : written;
        if (spelling.isPostgresql()) {
            NumberedParameters.refuseMixed(source, tokens);
            ForeignSpellings.readMissingAsName(tokens);
            ForeignSpellings.readJsonObjectAsName(tokens);
        }
        Statement foreign = isSql ? ForeignStatements.recognize(source, tokens) : null;
        if (foreign != null) {
            return foreign;
        }
        SelectInto into = isSql ? SelectInto.find(source, tokens) : null;
        if (isSql) {
            tokens = NestedWords.resolve(into == null ? tokens : into.query());
        }
        new TokenScan(source, tokens, maximumDepth).run();
        Statement statement =
                new Builders(source, tokens, spelling, onPath).statements().text(Grammar.parse(source, tokens));
        return into == null ? statement : into.around(statement, spelling == Spelling.FOLDED);
    }
}
