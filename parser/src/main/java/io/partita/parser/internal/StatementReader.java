package io.partita.parser.internal;

import io.partita.parser.syntax.Statement;

/** The whole way from text to tree: tokens, checks, grammar, tree. Stateless. */
public final class StatementReader {
    private StatementReader() {}

    /**
     * Reads one statement.
     *
     * @param maximumDepth how deep brackets and CASE may be nested; the parser's recursion depends on nothing else
     * @param isSql whether the spellings of other databases apply, some of which mean something else in PartiQL
     * @param foldsNames whether unquoted names outside of paths are put in lower case
     * @throws SyntaxFailure if the text is not a statement
     */
    public static Statement read(String text, int maximumDepth, boolean isSql, boolean foldsNames) {
        Source source = new Source(text);
        TokenList tokens = isSql ? ForeignSpellings.reduce(TokenList.of(source)) : TokenList.of(source, false);
        Statement foreign = isSql ? ForeignStatements.recognize(source, tokens) : null;
        if (foreign != null) {
            return foreign;
        }
        new TokenScan(source, tokens, maximumDepth).run();
        return new Builders(source, tokens, foldsNames).statements().text(Grammar.parse(source, tokens));
    }
}
