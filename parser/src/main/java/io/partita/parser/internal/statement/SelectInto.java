package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Option;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clause of {@code SELECT … INTO [TEMPORARY] [TABLE] name}, which is another spelling of CREATE TABLE … AS.
 *
 * @param first the index of INTO
 * @param last the index of the name
 */
record SelectInto(Source source, TokenList tokens, int first, int last, boolean isTemporary) {
    private static final Set<Integer> WRITES = Set.of(PartitaLexer.INSERT, PartitaLexer.UPDATE, PartitaLexer.DELETE);

    /** The clause of a statement, or null. */
    static @Nullable SelectInto find(Source source, TokenList tokens) {
        if (tokens.type(0) != PartitaLexer.SELECT && tokens.type(0) != PartitaLexer.WITH) {
            return null;
        }
        boolean isInSelect = false;
        for (int at = 0, depth = 0; at < tokens.size(); at++) {
            int type = tokens.type(at);
            depth += type == PartitaLexer.LPAREN ? 1 : type == PartitaLexer.RPAREN ? -1 : 0;
            if (depth > 0 || tokens.type(at - 1) == PartitaLexer.DOT || tokens.type(at - 1) == PartitaLexer.AS) {
                continue;
            } else if (type == PartitaLexer.INTO) {
                return isInSelect ? at(source, tokens, at) : null;
            } else if ((type == PartitaLexer.FROM && tokens.type(at - 1) != PartitaLexer.DISTINCT)
                    || WRITES.contains(type)) {
                return null;
            }
            isInSelect |= type == PartitaLexer.SELECT;
        }
        return null;
    }

    private static @Nullable SelectInto at(Source source, TokenList tokens, int into) {
        int last = into + 1;
        boolean isTemporary = false;
        while (isName(tokens, last + 1) || tokens.type(last + 1) == PartitaLexer.TABLE) {
            String word = Words.upperCase(source.text(tokens.get(last)));
            if (!Set.of("LOCAL", "GLOBAL", "TEMP", "TEMPORARY", "UNLOGGED", "TABLE")
                    .contains(word)) {
                break;
            }
            isTemporary |= word.startsWith("TEMP");
            last++;
        }
        return isName(tokens, last) ? new SelectInto(source, tokens, into, last, isTemporary) : null;
    }

    private static boolean isName(TokenList tokens, int at) {
        int type = tokens.type(at);
        return type == PartitaLexer.QUOTED_NAME
                || type == PartitaLexer.IDENTIFIER
                || (Words.isWord(type) && !Words.isReserved(type));
    }

    /** The tokens of the query alone. */
    TokenList query() {
        BitSet clause = new BitSet();
        clause.set(first, last + 1);
        return tokens.without(clause);
    }

    /** The definition that the statement stands for, given what its query has become. */
    Statement around(Statement parsed, boolean foldsNames) {
        Position position = source.position(tokens.get(first));
        if (!(parsed instanceof Statement.QueryStatement query)) {
            throw source.failure(position, "SELECT … INTO takes no locks; write CREATE TABLE … AS");
        }
        List<Option> options = isTemporary
                ? List.of(new Option(
                        new Identifier(Option.TEMPORARY, false, position),
                        new Expression.StringLiteral("preserve rows", position),
                        position))
                : List.of();
        Identifier name = new NameBuilder(source, foldsNames).name(tokens.get(last));
        return new Statement.CreateTableAs(false, name, List.of(), options, query.query(), true, parsed.position());
    }
}
