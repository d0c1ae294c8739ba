package io.partita.parser.internal.statement;

import io.partita.parser.internal.diagnosis.ForeignStatements;
import io.partita.parser.internal.diagnosis.Grammar;
import io.partita.parser.internal.token.ImpliedClauses;
import io.partita.parser.internal.token.LeadingWords;
import io.partita.parser.internal.token.NumberedParameters;
import io.partita.parser.internal.token.SessionWords;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.SyntaxFailure;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import java.util.List;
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

    private static final int TYPE_DEPTH = 10;

    private StatementReader() {}

    /**
     * Reads one statement.
     *
     * @param maximumDepth how deep brackets and CASE may be nested; the parser's recursion depends on nothing else
     * @throws SyntaxFailure if the text is not a statement
     */
    public static Statement read(String text, int maximumDepth, Spelling spelling) {
        return read(text, maximumDepth, spelling, List.of(), path -> {});
    }

    /** The same with declared parameters, which may have numbers in any spelling. It reports each path that stands for a value. */
    public static Statement read(
            String text,
            int maximumDepth,
            Spelling spelling,
            List<DeclaredParameter> declared,
            Consumer<PathExpression> onPath) {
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
        }
        boolean takesNumbers = spelling.isPostgresql() || !declared.isEmpty();
        if (takesNumbers) {
            NumberedParameters.read(source, written);
        }
        TokenList tokens = isSql ? ForeignSpellings.reduce(written) : written;
        if (takesNumbers) {
            NumberedParameters.refuseMixed(source, tokens);
        }
        if (spelling.isPostgresql()) {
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
        Statement statement = new Builders(source, tokens, spelling, declared, onPath)
                .statements()
                .text(Grammar.parse(source, tokens));
        return into == null ? statement : into.around(statement, spelling == Spelling.FOLDED);
    }

    /** Reads the name of a type. */
    public static TypeName type(String text) {
        if (read("SELECT CAST(NULL AS " + text + "\n)", TYPE_DEPTH, Spelling.SQL)
                        instanceof Statement.QueryStatement statement
                && statement.query().body() instanceof Query.Select select
                && select.items().size() == 1
                && select.items().get(0) instanceof Query.Output output
                && output.expression() instanceof Expression.Cast cast) {
            return cast.type();
        }
        throw new SyntaxFailure(text + " is no type", Position.NONE, false);
    }
}
