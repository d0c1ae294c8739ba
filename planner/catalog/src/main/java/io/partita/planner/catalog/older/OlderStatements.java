package io.partita.planner.catalog.older;

import io.partita.parser.script.ScriptReader;
import io.partita.planner.catalog.constraint.RuleText;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the statements of a dump that a release before 0.7.0 has written. Such a dump names editions, and its comments do not nest. Its
 * definitions have the rules of documents unless a switch says otherwise, and its tables have only the options that they name.
 */
public final class OlderStatements {

    private static final Pattern OF_EDITION = Pattern.compile("(ALTER DATABASE IF EMPTY SET|SET|RESET) edition\\b.*");
    private static final int WORDS_OF_EDITION = 6;

    private OlderStatements() {}

    /** Returns the statement that means the same today, or nothing for one that only chooses an edition. */
    public static Optional<String> translated(String statement) {
        String beginning = ScriptReader.tokens(statement)
                .limit(WORDS_OF_EDITION)
                .map(ScriptReader.Piece::text)
                .collect(Collectors.joining(" "));
        if (OF_EDITION.matcher(beginning).matches()) {
            return Optional.empty();
        } else if (beginning.startsWith("CREATE VIEW ")) {
            return Optional.of(RuleText.DOCUMENT_RULES_MARK + view(statement));
        }
        return Optional.of(defines(statement) ? RuleText.DOCUMENT_RULES_MARK + statement : statement);
    }

    /** Whether a statement is a translated definition. Before any other statement, the mark is only a comment. */
    public static boolean isMarked(String statement) {
        return statement.startsWith(RuleText.DOCUMENT_RULES_MARK) && defines(statement);
    }

    private static boolean defines(String statement) {
        return ScriptReader.tokens(statement)
                .limit(1)
                .map(ScriptReader.Piece::text)
                .anyMatch(Set.of("CREATE", "ALTER")::contains);
    }

    /** The names before the query are in quotes if they are reserved, so the first AS is the one before the query. */
    private static String view(String statement) {
        return ScriptReader.tokens(statement)
                .filter(token -> token.text().equals("AS"))
                .findFirst()
                .map(word -> word.offset() + word.text().length())
                .map(end -> statement.substring(0, end) + " "
                        + ViewMarks.query(
                                NumericTimes.unmarked(statement.substring(end).stripLeading())))
                .orElse(statement);
    }
}
