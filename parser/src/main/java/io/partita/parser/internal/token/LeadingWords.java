package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the words that are keywords only at the beginning of a statement. */
public final class LeadingWords {
    /** The words that the kind of an object follows. REFRESH is still a name there. */
    private static final Set<Integer> BEFORE_KIND = Set.of(
            PartitaLexer.CREATE, PartitaLexer.ALTER, PartitaLexer.DROP, PartitaLexer.ON, PartitaLexer.IDENTIFIER);

    private LeadingWords() {}

    public static void resolve(TokenList tokens) {
        int kind = tokens.type(0) == PartitaLexer.COMMENT_WORD || tokens.type(0) == PartitaLexer.SHOW ? 2 : 1;
        if (BEFORE_KIND.contains(tokens.type(kind - 1)) && tokens.type(kind + 1) == PartitaLexer.VIEW) {
            retype(tokens, kind, "MATERIALIZED", PartitaLexer.MATERIALIZED);
        }
        switch (tokens.type(0)) {
            case PartitaLexer.SHOW -> {
                retype(tokens, 1, "JOBS", PartitaLexer.JOBS);
                retype(tokens, 1, "MIRRORS", PartitaLexer.MIRRORS);
                retype(tokens, 1, "JOB", PartitaLexer.JOB);
            }
            case PartitaLexer.ALTER -> {
                for (int at = 3; at < tokens.size(); at++) {
                    if (tokens.isName(at, "DETACH") && tokens.isName(at + 1, "MIRROR")) {
                        tokens.setType(at, PartitaLexer.DETACH);
                        tokens.setType(at + 1, PartitaLexer.MIRROR);
                        retype(tokens, at + 2, "FORCE", PartitaLexer.FORCE);
                    }
                }
            }
            case PartitaLexer.DROP -> retype(tokens, 1, "JOB", PartitaLexer.JOB);
            case PartitaLexer.CREATE -> {
                int at = switch (tokens.type(1)) {
                    case PartitaLexer.OR -> 3;
                    case PartitaLexer.GLOBAL, PartitaLexer.LOCAL -> 2;
                    default -> 1;
                };
                if (tokens.type(at + 1) == PartitaLexer.VIEW || tokens.type(at + 1) == PartitaLexer.TABLE) {
                    retype(tokens, at, "TEMPORARY", PartitaLexer.TEMPORARY_WORD);
                    retype(tokens, at, "TEMP", PartitaLexer.TEMPORARY_WORD);
                }
                if (tokens.type(at) == PartitaLexer.VIEW || tokens.type(at + 1) == PartitaLexer.VIEW) {
                    RuleWords.resolve(tokens);
                }
            }
            case PartitaLexer.EXPLAIN ->
                retype(tokens, tokens.type(1) == PartitaLexer.ANALYZE ? 2 : 1, "REPAIR", PartitaLexer.REPAIR);
            case PartitaLexer.IDENTIFIER -> {
                retype(tokens, 0, "REPAIR", PartitaLexer.REPAIR);
                retype(tokens, 0, "REFRESH", PartitaLexer.REFRESH);
                int afterHints = IntStream.range(1, tokens.size())
                                .filter(at -> tokens.type(at) == PartitaLexer.HINT_CLOSE)
                                .findFirst()
                                .orElse(0)
                        + 1;
                if (tokens.isName(0, "UNDO") && tokens.isName(afterHints, "JOB")) {
                    tokens.setType(0, PartitaLexer.UNDO);
                    tokens.setType(afterHints, PartitaLexer.JOB);
                }
            }
            default -> {}
        }
    }

    private static void retype(TokenList tokens, int at, String word, int type) {
        if (tokens.isName(at, word)) {
            tokens.setType(at, type);
        }
    }
}
