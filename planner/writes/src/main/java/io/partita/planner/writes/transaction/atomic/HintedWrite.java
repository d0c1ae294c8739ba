package io.partita.planner.writes.transaction.atomic;

import io.partita.parser.script.ScriptReader;
import java.util.Iterator;
import java.util.Locale;
import java.util.Set;

/** Prints a write with one more hint, for a message. */
final class HintedWrite {
    private static final Set<String> VERBS =
            Set.of("INSERT", "UPSERT", "REPLACE", "UPDATE", "DELETE", "MERGE", "REPAIR");
    private static final String OPENING = "/*+";

    /** So many characters follow the hint at most, because a list of rows can have megabytes. */
    private static final int MOST_CHARACTERS = 2_000;

    private HintedWrite() {}

    static String of(String text, String hint) {
        int end = endOfVerb(text);
        String rest = text.substring(end).strip();
        rest = rest.startsWith(OPENING) ? rest.substring(OPENING.length()).stripLeading() : "*/ " + rest;
        if (rest.codePointCount(0, rest.length()) > MOST_CHARACTERS) {
            rest = rest.substring(0, rest.offsetByCodePoints(0, MOST_CHARACTERS)) + " …";
        }
        return text.substring(0, end).stripLeading() + " " + OPENING + " " + hint + " " + rest;
    }

    /** Common tables may stand before the verb. */
    private static int endOfVerb(String text) {
        int depth = 0;

        for (Iterator<ScriptReader.Piece> tokens = ScriptReader.tokens(text).iterator(); tokens.hasNext(); ) {
            ScriptReader.Piece token = tokens.next();
            if (depth == 0 && VERBS.contains(token.text().toUpperCase(Locale.ROOT))) {
                return token.offset() + token.text().length();
            }
            depth += token.text().equals("(") ? 1 : token.text().equals(")") ? -1 : 0;
        }
        return 0;
    }
}
