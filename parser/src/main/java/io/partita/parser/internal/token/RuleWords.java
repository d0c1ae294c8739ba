package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;

/** Finds the words of the clause WITH RULES, which are names everywhere else. */
final class RuleWords {
    private RuleWords() {}

    /** Takes a CREATE VIEW. */
    static void resolve(TokenList tokens) {
        int depth = 0;
        boolean isInRules = false;
        for (int at = 0; at < tokens.size(); at++) {
            int type = tokens.type(at);
            if (type == PartitaLexer.LPAREN || type == PartitaLexer.QUERY_OPEN) {
                depth++;
            } else if (type == PartitaLexer.RPAREN) {
                depth--;
            } else if (depth == 0 && beginsRules(tokens, at)) {
                tokens.setType(at, PartitaLexer.RULES);
                isInRules = true;
            } else if (isInRules && depth == 1) {
                resolveWord(tokens, at);
            }
        }
    }

    /** The query itself may begin with a common table of that name. */
    private static boolean beginsRules(TokenList tokens, int at) {
        return tokens.type(at) == PartitaLexer.WITH
                && tokens.type(at - 1) != PartitaLexer.AS
                && tokens.isName(at + 1, "RULES")
                && tokens.type(at + 2) == PartitaLexer.LPAREN;
    }

    private static void resolveWord(TokenList tokens, int at) {
        if (beginsRule(tokens, at)) {
            if (tokens.type(at) == PartitaLexer.CHECK && tokens.type(at + 1) == PartitaLexer.LPAREN) {
                tokens.setType(at, PartitaLexer.RULE_CHECK);
            }
        } else if (tokens.isName(at, "STORED") && tokens.type(at + 1) == PartitaLexer.AS) {
            tokens.setType(at, PartitaLexer.STORED_AS);
        } else if (tokens.isName(at, "UNEXPLAINED") && beginsRule(tokens, at - 1)) {
            tokens.setType(at, PartitaLexer.UNEXPLAINED);
        }
    }

    private static boolean beginsRule(TokenList tokens, int at) {
        return tokens.type(at - 1) == PartitaLexer.LPAREN || tokens.type(at - 1) == PartitaLexer.COMMA;
    }
}
