package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Drops the clauses of PostgreSQL that ask for what Partita does anyway. No table has heirs or OIDs, and text is ordered by its bytes. */
public record ImpliedClauses(TokenList tokens) {
    private static final Set<Integer> BEFORE_TABLE =
            Set.of(PartitaLexer.FROM, PartitaLexer.JOIN, PartitaLexer.UPDATE, PartitaLexer.TRUNCATE);

    public TokenList without() {
        BitSet dropped = new BitSet();
        for (int at = 1; at < tokens.size(); at++) {
            dropped.set(at, at + length(at));
        }
        return dropped.isEmpty() ? tokens : tokens.without(dropped);
    }

    /** The number of tokens of such a clause at a place, or 0. */
    private int length(int at) {
        int before = tokens.type(at - 1);
        return switch (tokens.type(at)) {
            case PartitaLexer.ONLY ->
                BEFORE_TABLE.contains(before) || tokens.type(at - 2) == PartitaLexer.TRUNCATE ? 1 : 0;
            case PartitaLexer.NO -> before == PartitaLexer.RPAREN ? words(at, "NO", "INHERIT") : 0;
            case PartitaLexer.WITHOUT -> before == PartitaLexer.RPAREN ? words(at, "WITHOUT", "OIDS") : 0;
            case PartitaLexer.COLLATE -> Math.max(words(at, "COLLATE", "\"C\""), words(at, "COLLATE", "\"ucs_basic\""));
            case PartitaLexer.DAY -> before == PartitaLexer.INTERVAL ? words(at, "DAY", "TO", "SECOND") : 0;
            case PartitaLexer.IDENTIFIER ->
                tokens.type(0) == PartitaLexer.TRUNCATE ? words(at, "CONTINUE", "IDENTITY") : 0;
            default -> 0;
        };
    }

    private int words(int at, String... words) {
        return IntStream.range(0, words.length)
                        .allMatch(place -> tokens.get(at + place).getText().equalsIgnoreCase(words[place]))
                ? words.length
                : 0;
    }
}
