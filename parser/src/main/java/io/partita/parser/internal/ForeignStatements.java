package io.partita.parser.internal;

import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes statements of other databases by their first words: those that dumps and migrations write around their tables,
 * which have nothing to act on here.
 */
final class ForeignStatements {
    private static final int WORDS = 64;
    private static final Set<Integer> QUICK =
            Set.of(PartitaLexer.INSERT, PartitaLexer.UPDATE, PartitaLexer.DELETE, PartitaLexer.WITH);
    private static final Pattern ENDING = Pattern.compile("(END|ABORT)( WORK| TRANSACTION)? ");
    private static final Pattern RIGHTS =
            Pattern.compile("(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES) .* ", Pattern.DOTALL);

    /** The extensions that migrations ask for to get what is built in, or to serve indexes that have no effect. */
    private static final Pattern EXTENSION = Pattern.compile(
            "(CREATE|DROP) EXTENSION( IF( NOT)? EXISTS)? \"?(UUID-OSSP|PGCRYPTO|CITEXT|PLPGSQL|BTREE_GIN|BTREE_GIST)\"? .*");

    /** The settings agree with what Partita does, or concern what it does not have. */
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            String.join(
                    "|",
                    "SET( SESSION| LOCAL)? CLIENT_ENCODING (=|TO) '?(UTF-?8|UNICODE)'? ",
                    "SET NAMES '?UTF8.*",
                    "SET( SESSION| LOCAL)? STANDARD_CONFORMING_STRINGS (=|TO) '?ON'? ",
                    "SET( SESSION| LOCAL)? (TRANSACTION|IDLE_IN_TRANSACTION_SESSION)_TIMEOUT (=|TO) (\\S+|'[^']*') ",
                    "SET( SESSION| LOCAL)? (SEARCH_PATH (=|TO)|SCHEMA) (['\"]*(\\$USER|PG_CATALOG)['\"]? ?, ?)*(['\"]?PUBLIC\\b.*|DEFAULT |'' )",
                    "RESET (SEARCH_PATH|CLIENT_MIN_MESSAGES) ",
                    "SET( SESSION| LOCAL)? (APPLICATION_NAME|EXTRA_FLOAT_DIGITS|SYNCHRONOUS_COMMIT|(MAINTENANCE_)?WORK_MEM|JIT|ENABLE_\\w+) (=|TO) (\\S+|'[^']*') ",
                    "SET( SESSION| LOCAL)? (CHECK_FUNCTION_BODIES|XMLOPTION|CLIENT_MIN_MESSAGES|ROW_SECURITY|ESCAPE_STRING_WARNING|DEFAULT_TABLESPACE"
                            + "|DEFAULT_WITH_OIDS|DEFAULT_TABLE_ACCESS_METHOD|FOREIGN_KEY_CHECKS|UNIQUE_CHECKS|SQL_NOTES) (=|TO) \\S+ ",
                    "SELECT SET_CONFIG \\( 'SEARCH_PATH' , '(PUBLIC)?' , FALSE \\) ",
                    "ALTER (TABLE|SEQUENCE|VIEW|SCHEMA|TYPE|DOMAIN|INDEX|DATABASE)( IF EXISTS)?( ONLY)? \\S+ OWNER TO \\S+ ",
                    "ALTER TABLE( ONLY)? \\S+ ((DIS|EN)ABLE TRIGGER USER|DISABLE ROW LEVEL SECURITY|CLUSTER ON \\S+|SET (UN)?LOGGED|SET WITHOUT (OIDS|CLUSTER)) ",
                    "ALTER TABLE( ONLY)? \\S+ (REPLICA IDENTITY( USING INDEX)?|ALTER( COLUMN)? \\S+ SET (STATISTICS|STORAGE|COMPRESSION)) \\S+ ",
                    "DROP (EXTENSION|STATISTICS|TRIGGER|RULE|FUNCTION|PROCEDURE|AGGREGATE|POLICY|MATERIALIZED VIEW) IF EXISTS .*",
                    "SET( SESSION| LOCAL)? (INTERVALSTYLE (=|TO) '?POSTGRES'?|DATESTYLE (=|TO) '?ISO( ?, ?MDY)?'?|AUTHORIZATION DEFAULT) ",
                    "ALTER TABLE \\S+ (DIS|EN)ABLE KEYS ",
                    "COMMENT ON (SCHEMA|EXTENSION|INDEX|CONSTRAINT|SEQUENCE|VIEW|DATABASE|TYPE|DOMAIN) .*",
                    "CREATE SCHEMA( IF NOT EXISTS)? \"?PUBLIC\"? ",
                    "(ANALYZE|VACUUM|REINDEX|CLUSTER|CHECKPOINT|CREATE STATISTICS) (?!SELECT ).*",
                    "ALTER (TABLE|INDEX)( ONLY)? \\S+ RESET \\(( (FILLFACTOR|AUTOVACUUM_\\w+) [,)])+ ",
                    "LOCK TABLES \\S+ WRITE ",
                    "UNLOCK TABLES "),
            Pattern.DOTALL);

    private ForeignStatements() {}

    private static boolean isOnlyComment(Source source, TokenList tokens) {
        int semicolons = tokens.type(0) == PartitaLexer.SEMICOLON ? 1 : 0;
        return tokens.type(semicolons) == Token.EOF && source.text().strip().length() > semicolons;
    }

    /**
     * The statement if it has no effect, sets the time zone or concerns locks, or null if it is left to the grammar.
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
            String word = source.text(tokens.get(at));
            written.append(tokens.type(at) == PartitaLexer.QUOTED_NAME ? word.replace(' ', '_') : word)
                    .append(' ');
        }
        if (end > WORDS) {
            // Only a pattern with an open end may match a statement that was not read to its end.
            written.append("… … ");
        }
        Statement setting = first == PartitaLexer.SHOW
                ? ShownSettings.recognize(source, tokens, written.toString(), end)
                : TimeZoneSetting.recognize(source, tokens, written.toString(), end);
        if (setting != null) {
            return setting;
        }
        String words = Words.upperCase(written.toString());
        if (ENDING.matcher(words).matches() && tokens.type(end + 1) == Token.EOF) {
            Position whole = source.position(tokens.get(0), tokens.get(end - 1));
            return first == PartitaLexer.END ? new Statement.Commit(whole) : new Statement.Rollback(whole);
        }
        Statement ofLocks = new LockStatements(source, tokens, end).recognize(words);
        if (ofLocks != null) {
            return ofLocks;
        }
        Optional<String> reason = reason(words);
        boolean isAlone = tokens.type(end + 1) == Token.EOF;
        if (reason.isEmpty() && !WITHOUT_EFFECT.matcher(words).matches()) {
            UnsupportedStatements.refuse(source, tokens, words);
            return null;
        } else if (!isAlone) {
            return null;
        }
        Position position = source.position(tokens.get(0), tokens.get(end - 1));
        return new Statement.WithoutEffect(
                source.text().substring(position.offset(), position.offset() + position.length()), reason, position);
    }

    /** Why a statement has no effect, where a reader might rely on one. */
    private static Optional<String> reason(String words) {
        if (RIGHTS.matcher(words).matches()) {
            return Optional.of("policies decide what a user may do; see 'partita policy'");
        }
        return EXTENSION.matcher(words).matches()
                ? Optional.of("random UUIDs and CITEXT are built in, and it adds no other function")
                : Optional.empty();
    }
}
