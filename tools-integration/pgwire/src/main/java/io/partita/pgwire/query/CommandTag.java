package io.partita.pgwire.query;

import io.partita.parser.script.ScriptReader;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words with which PostgreSQL reports a finished statement. Clients read the count of rows from them. */
record CommandTag(String words, boolean hasCount) {
    private static final Set<String> AFTER_WITH = Set.of("SELECT", "INSERT", "UPDATE", "DELETE", "MERGE", "");
    private static final Set<String> BEFORE_OBJECT =
            Set.of("OR", "REPLACE", "UNIQUE", "UNLOGGED", "GLOBAL", "LOCAL", "RECURSIVE", "TEMP", "TEMPORARY");

    private static final int USUAL_LENGTH = 7;
    private static final Map<String, CommandTag> USUAL = Stream.of(
                    "SELECT ", "INSERT ", "UPDATE ", "DELETE ", "BEGIN", "COMMIT")
            .collect(Collectors.toUnmodifiableMap(start -> start, CommandTag::read));

    static CommandTag of(String statement) {
        // A statement with a cached plan would otherwise pay for the lexer.
        CommandTag usual = USUAL.get(statement
                .substring(0, Math.min(statement.length(), USUAL_LENGTH))
                .toUpperCase(Locale.ROOT));
        return usual == null ? read(statement) : usual;
    }

    private static CommandTag read(String statement) {
        ScriptReader words = new ScriptReader(statement);
        String verb = words.nextWord();
        if (verb.equals("WITH")) {
            verb = first(words, AFTER_WITH::contains);
        }
        return switch (verb) {
            case "SELECT", "PIVOT", "VALUES", "TABLE", ")", "" -> new CommandTag("SELECT", true);
            case "INSERT", "UPSERT", "REPLACE" -> new CommandTag("INSERT 0", true);
            case "UPDATE", "DELETE", "MERGE", "UNDO", "REPAIR", "COPY", "FETCH", "MOVE" -> new CommandTag(verb, true);
            default -> new CommandTag(uncounted(verb, words), false);
        };
    }

    private static String uncounted(String verb, ScriptReader words) {
        return switch (verb) {
            case "CREATE", "ALTER", "DROP", "REFRESH", "START", "DISCARD" ->
                verb + " "
                        + first(words, word -> !BEFORE_OBJECT.contains(word))
                                .replace("MATERIALIZED", "MATERIALIZED VIEW");
            case "TRUNCATE", "LOCK" -> verb + " TABLE";
            case "DECLARE" -> "DECLARE CURSOR";
            case "CLOSE" -> words.nextWord().equals("ALL") ? "CLOSE CURSOR ALL" : "CLOSE CURSOR";
            case "DEALLOCATE" -> first(words, word -> !word.equals("PREPARE")).equals("ALL") ? "DEALLOCATE ALL" : verb;
            case "END" -> "COMMIT";
            case "ABORT" -> "ROLLBACK";
            default -> verb;
        };
    }

    private static String first(ScriptReader words, Predicate<String> isWanted) {
        return Stream.generate(words::nextWord).filter(isWanted).findFirst().orElseThrow();
    }

    void send(Outbox out, long count) {
        out.begin(ServerMessage.COMMAND_COMPLETE)
                .text(hasCount ? words + " " + count : words)
                .end();
    }
}
