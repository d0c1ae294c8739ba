package io.partita.parser.internal;

import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes statements of other databases by their first words: those that dumps write around their tables, which have
 * nothing to act on here, and those that Partita refuses. The grammar could not read the bodies of the latter.
 */
final class ForeignStatements {
    private static final int WORDS = 12;
    private static final Set<Integer> QUICK =
            Set.of(PartitaLexer.INSERT, PartitaLexer.UPDATE, PartitaLexer.DELETE, PartitaLexer.WITH);
    private static final String OBJECT =
            "(CREATE|ALTER|DROP)( OR REPLACE| DEFINER = \\S+( @ \\S+)?| CONSTRAINT| EVENT)* ";
    private static final String APPLICATION = "; move the code into the application";

    private static final List<Refused> REFUSED = List.of(
            new Refused(OBJECT + "(FUNCTION|ALIAS|AGGREGATE) .*", "stored functions are not supported" + APPLICATION),
            new Refused(OBJECT + "PROCEDURE .*", "stored procedures are not supported" + APPLICATION),
            new Refused(
                    OBJECT + "(TRIGGER|RULE) .*",
                    "SQL triggers and rules are not supported; 'partita trigger' runs a program for each change"),
            new Refused(
                    "(DO|DECLARE|DELIMITER) .*", "DO blocks and other procedural code are not supported" + APPLICATION),
            new Refused(
                    OBJECT + "EXTENSION .*",
                    "extensions are not supported; leave the statement out. UUID functions and CITEXT need none"),
            new Refused(
                    OBJECT + "(TYPE|DOMAIN) .*",
                    "user-defined types and domains are not supported; declare the column with a built-in type and a CHECK"),
            new Refused(
                    OBJECT + "MATERIALIZED VIEW .*",
                    "materialized views are not supported; use CREATE VIEW or CREATE TABLE .. AS"),
            new Refused(
                    "SET CONSTRAINTS .*",
                    "deferred constraints are not supported; each statement checks its rows when it ends"));

    /** The settings agree with what Partita does, or concern what it does not have. */
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            String.join(
                    "|",
                    "SET( SESSION| LOCAL)? CLIENT_ENCODING (=|TO) '?(UTF-?8|UNICODE)'? ",
                    "SET NAMES '?UTF8.*",
                    "SET( SESSION| LOCAL)? STANDARD_CONFORMING_STRINGS (=|TO) '?ON'? ",
                    "SET( SESSION| LOCAL)? (STATEMENT|LOCK|TRANSACTION|IDLE_IN_TRANSACTION_SESSION)_TIMEOUT (=|TO) 0 ",
                    "SET( SESSION| LOCAL)? SEARCH_PATH (=|TO) '?PUBLIC\\b.*",
                    "SET( SESSION| LOCAL)? (CHECK_FUNCTION_BODIES|XMLOPTION|CLIENT_MIN_MESSAGES|ROW_SECURITY|ESCAPE_STRING_WARNING|DEFAULT_TABLESPACE"
                            + "|DEFAULT_WITH_OIDS|DEFAULT_TABLE_ACCESS_METHOD|FOREIGN_KEY_CHECKS|UNIQUE_CHECKS|SQL_NOTES) (=|TO) \\S+ ",
                    "SELECT SET_CONFIG \\( 'SEARCH_PATH' , '(PUBLIC)?' , FALSE \\) ",
                    "ALTER (TABLE|SEQUENCE|VIEW|SCHEMA) \\S+ OWNER TO \\S+ ",
                    "ALTER TABLE \\S+ (DIS|EN)ABLE KEYS ",
                    "COMMENT ON (SCHEMA|EXTENSION|INDEX|CONSTRAINT|SEQUENCE|VIEW|DATABASE) .*",
                    "CREATE SCHEMA( IF NOT EXISTS)? \"?PUBLIC\"? ",
                    "ANALYZE( \\S+)? ",
                    "LOCK TABLES \\S+ WRITE ",
                    "UNLOCK TABLES "),
            Pattern.DOTALL);

    private record Refused(Pattern words, String message) {
        Refused(String words, String message) {
            this(Pattern.compile(words, Pattern.DOTALL), message);
        }
    }

    private ForeignStatements() {}

    private static boolean isOnlyComment(Source source, TokenList tokens) {
        int semicolons = tokens.type(0) == PartitaLexer.SEMICOLON ? 1 : 0;
        return tokens.type(semicolons) == Token.EOF && source.text().strip().length() > semicolons;
    }

    /**
     * The statement if it has no effect or sets the time zone, or null if it is left to the grammar.
     *
     * @throws SyntaxFailure if it is one that Partita refuses
     */
    static @Nullable Statement recognize(Source source, TokenList tokens) {
        int first = tokens.type(0);
        if (isOnlyComment(source, tokens)) {
            return new Statement.Empty(new Position(1, 1, 0, source.text().length()));
        }
        if (QUICK.contains(first) || (first == PartitaLexer.SELECT && tokens.type(3) != PartitaLexer.STRING)) {
            return null;
        }
        int end = 0;
        while (tokens.type(end) != Token.EOF && tokens.type(end) != PartitaLexer.SEMICOLON) {
            end++;
        }
        StringBuilder written = new StringBuilder();
        for (int at = 0; at < Math.min(end, WORDS); at++) {
            written.append(source.text(tokens.get(at))).append(' ');
        }
        Statement setting = TimeZoneSetting.recognize(source, tokens, written.toString(), end);
        if (setting != null) {
            return setting;
        }
        String words = Words.upperCase(written.toString());
        for (Refused refused : REFUSED) {
            if (refused.words().matcher(words).matches()) {
                throw source.failure(tokens.get(0), refused.message());
            }
        }
        boolean isAlone = tokens.type(end + 1) == Token.EOF;
        if (!isAlone || !WITHOUT_EFFECT.matcher(words).matches()) {
            return null;
        }
        Position position = source.position(tokens.get(0), tokens.get(end - 1));
        return new Statement.WithoutEffect(
                source.text().substring(position.offset(), position.offset() + position.length()), position);
    }
}
