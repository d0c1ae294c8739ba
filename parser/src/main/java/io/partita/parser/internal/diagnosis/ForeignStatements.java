package io.partita.parser.internal.diagnosis;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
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
public final class ForeignStatements {
    private static final int WORDS = 64;
    private static final Set<Integer> QUICK = Set.of(
            PartitaLexer.SELECT, PartitaLexer.INSERT, PartitaLexer.UPDATE, PartitaLexer.DELETE, PartitaLexer.WITH);

    private static final Pattern RIGHTS =
            Pattern.compile("(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES) .* ", Pattern.DOTALL);

    /** The extensions that migrations ask for to get what is built in, or to serve indexes that have no effect. */
    private static final Pattern EXTENSION = Pattern.compile(
            "(CREATE|DROP) EXTENSION( IF( NOT)? EXISTS)? \"?(UUID-OSSP|PGCRYPTO|CITEXT|PLPGSQL|BTREE_GIN|BTREE_GIST|PG_TRGM|FUZZYSTRMATCH|PG_STAT_STATEMENTS|VECTOR)\"? .*");

    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            String.join(
                    "|",
                    "ALTER (TABLE|SEQUENCE|(MATERIALIZED )?VIEW|SCHEMA|TYPE|DOMAIN|INDEX|DATABASE)( IF EXISTS)?( ONLY)? \\S+ OWNER TO \\S+ ",
                    "ALTER TABLE( ONLY)? \\S+ ((DIS|EN)ABLE TRIGGER USER|DISABLE ROW LEVEL SECURITY|CLUSTER ON \\S+|SET (UN)?LOGGED|SET WITHOUT (OIDS|CLUSTER)) ",
                    "ALTER TABLE( ONLY)? \\S+ (REPLICA IDENTITY( USING INDEX)?|ALTER( COLUMN)? \\S+ SET (STATISTICS|STORAGE|COMPRESSION)) \\S+ ",
                    "DROP (EXTENSION|STATISTICS|TRIGGER|RULE|FUNCTION|PROCEDURE|AGGREGATE|POLICY) IF EXISTS .*",
                    "ALTER TABLE \\S+ (DIS|EN)ABLE KEYS ",
                    "COMMENT ON (SCHEMA|EXTENSION|INDEX|CONSTRAINT \\S+ ON DOMAIN(?! IS )|SEQUENCE|VIEW|DATABASE|TYPE|DOMAIN) .*",
                    "CREATE SCHEMA( IF NOT EXISTS)? \"?PUBLIC\"? ",
                    // The grammar has ANALYZE of whole tables, without options.
                    "ANALYZE (?!SELECT |(\\S+ (, \\S+ )*(, )?)?$).*",
                    "(VACUUM|REINDEX|CLUSTER|CHECKPOINT|CREATE STATISTICS) (?!SELECT ).*",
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
     * The statement if it has no effect, or null if it is left to the grammar.
     *
     * @throws SyntaxFailure if it is one that Partita refuses
     */
    public static @Nullable Statement recognize(Source source, TokenList tokens) {
        int first = tokens.type(0);
        if (isOnlyComment(source, tokens)) {
            return new Statement.Empty(new Position(1, 1, 0, source.text().length()));
        }
        if (QUICK.contains(first)) {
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

        String words = Words.upperCase(written.toString());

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
                ? Optional.of(
                        "random UUIDs, DIGEST, GEN_RANDOM_BYTES, CITEXT and VECTOR are built in, and it adds no other function")
                : Optional.empty();
    }
}
