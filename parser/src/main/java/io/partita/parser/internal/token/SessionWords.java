package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;

/** Finds the statements about a session by their first tokens, and gives their words the types that they have only there. */
public final class SessionWords {
    private static final Map<String, Integer> TYPES = IntStream.rangeClosed(PartitaLexer.RESET, PartitaLexer.TEMPORARY)
            .boxed()
            .collect(Collectors.toUnmodifiableMap(PartitaLexer.VOCABULARY::getSymbolicName, type -> type));

    /** After SHOW, a name without an underscore is more likely a misspelt word than a setting, except for these. */
    private static final Set<String> SHOWN = Set.of(
            "ALL",
            "TIME",
            "TRANSACTION",
            "SESSION",
            "TIMEZONE",
            "DATESTYLE",
            "INTERVALSTYLE",
            "ROLE",
            "SESSIONS",
            "LOCKS",
            "STATEMENTS",
            "DATABASES",
            "EDITION",
            "DIALECT");

    /** How far the word CURSOR can be from DECLARE. */
    private static final int CURSOR_OPTIONS = 7;

    private SessionWords() {}

    /** Returns whether the tokens are for the rule {@code sessionText}, and prepares them if so. */
    public static boolean resolve(Source source, TokenList tokens) {
        if (!isOfSession(tokens)) {
            resolveEnding(tokens);
            return false;
        }
        for (int at = 0;
                at < tokens.size() && (tokens.type(0) != PartitaLexer.DECLARE || tokens.type(at) != PartitaLexer.FOR);
                at++) {
            tokens.setType(
                    at,
                    switch (tokens.type(at)) {
                        case PartitaLexer.IDENTIFIER, PartitaLexer.NAME_AFTER_NUMBER ->
                            TYPES.getOrDefault(word(tokens, at), PartitaLexer.IDENTIFIER);
                        case PartitaLexer.NATIONAL_STRING, PartitaLexer.ESCAPED_STRING -> PartitaLexer.STRING;
                        case PartitaLexer.NUMBERED_PARAMETER -> PartitaLexer.PARAMETER;
                        case PartitaLexer.BACKQUOTED_NAME -> PartitaLexer.QUOTED_NAME;
                        default -> tokens.type(at);
                    });
            LexicalMistakes.check(source, tokens.get(at));
        }
        return true;
    }

    private static boolean isOfSession(TokenList tokens) {
        int second = tokens.type(1);
        return switch (word(tokens, 0)) {
            case "SET" -> second != PartitaLexer.TRANSACTION && second != PartitaLexer.CONSTRAINTS;
            case "SHOW" ->
                SHOWN.contains(word(tokens, 1))
                        || word(tokens, 1).contains("_")
                        || second == PartitaLexer.QUOTED_NAME
                        || tokens.type(2) == PartitaLexer.DOT;
            case "SELECT" -> isSetConfig(tokens, word(tokens, 1).equals("PG_CATALOG") ? 3 : 1);
            case "ALTER" ->
                second == PartitaLexer.DATABASE
                        && (tokens.type(2) == PartitaLexer.IF
                                || (word(tokens, 3).matches("SET|RESET")
                                        && !word(tokens, 4).equals("TABLESPACE")));
            case "LOCK" -> second != PartitaLexer.TABLES;
            case "DECLARE" ->
                IntStream.rangeClosed(2, CURSOR_OPTIONS)
                        .anyMatch(at -> word(tokens, at).equals("CURSOR"));
            case "RESET", "FETCH", "MOVE", "CLOSE", "DEALLOCATE", "DISCARD", "DO" -> true;
            default -> false;
        };
    }

    /** A lone call with literals is the SET of a dump, and returns no rows through JDBC. Any other call is a function in a query. */
    private static boolean isSetConfig(TokenList tokens, int at) {
        List<Integer> call = List.of(
                PartitaLexer.LPAREN,
                PartitaLexer.STRING,
                PartitaLexer.COMMA,
                PartitaLexer.STRING,
                PartitaLexer.COMMA,
                PartitaLexer.FALSE,
                PartitaLexer.RPAREN,
                Token.EOF);
        return word(tokens, at).equals("SET_CONFIG")
                && IntStream.range(0, call.size())
                        .allMatch(place -> call.get(place)
                                == switch (tokens.type(at + 1 + place)) {
                                    case PartitaLexer.NATIONAL_STRING, PartitaLexer.ESCAPED_STRING ->
                                        PartitaLexer.STRING;
                                    case PartitaLexer.TRUE -> PartitaLexer.FALSE;
                                    case PartitaLexer.SEMICOLON -> Token.EOF;
                                    default -> tokens.type(at + 1 + place);
                                });
    }

    /** END and ABORT are other words for COMMIT and ROLLBACK. */
    private static void resolveEnding(TokenList tokens) {
        switch (word(tokens, 0)) {
            case "END", "COMMIT" -> tokens.setType(0, PartitaLexer.COMMIT);
            case "ABORT", "ROLLBACK" -> tokens.setType(0, PartitaLexer.ROLLBACK);
            default -> {
                return;
            }
        }
        for (int at = 2; at < tokens.size(); at++) {
            if (word(tokens, at).equals("CHAIN")
                    && (tokens.type(at - 1) == PartitaLexer.AND || tokens.type(at - 1) == PartitaLexer.NO)) {
                tokens.setType(at, PartitaLexer.CHAIN);
            }
        }
    }

    private static String word(TokenList tokens, int at) {
        int type = tokens.type(at);
        return type == PartitaLexer.IDENTIFIER || Words.isWord(type)
                ? Words.upperCase(tokens.get(at).getText())
                : "";
    }
}
