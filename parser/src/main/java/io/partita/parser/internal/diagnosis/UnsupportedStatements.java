package io.partita.parser.internal.diagnosis;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses by name what other databases have and Partita leaves out. The grammar could not read the bodies of these statements. */
final class UnsupportedStatements {
    private static final String OBJECT =
            "(CREATE|ALTER|DROP|COMMENT ON)( OR REPLACE| DEFINER = \\S+( @ \\S+)?| CONSTRAINT| EVENT)* ";
    private static final String ALTER_TABLE = "ALTER TABLE( IF EXISTS)?( ONLY)? \\S+ ";
    private static final String INHERITANCE =
            "inheritance is not supported; copy the columns with (LIKE table), and unite the tables in a view";
    private static final String PARTITIONS =
            "partitioned tables are not supported; leave the partitions out, because Partita splits every table by its key";

    private static final List<Refused> REFUSED = List.of(
            new Refused(
                    OBJECT + "(FUNCTION|ALIAS|AGGREGATE|OPERATOR|CAST|(PROCEDURAL )?LANGUAGE) .*",
                    "stored functions are not supported; use DO for code that runs once, a view or a generated column for a value, or the application"),
            new Refused(
                    "(PREPARE|EXECUTE) .*",
                    "PREPARE and EXECUTE are not supported as statements; use the prepared statements of your driver"),
            new Refused(
                    OBJECT + "PROCEDURE .*|CALL .*",
                    "stored procedures are not supported; use DO for code that runs once, or the application"),
            new Refused(
                    "(" + OBJECT + "|" + ALTER_TABLE + "(EN|DIS)ABLE (ALWAYS |REPLICA )?)(TRIGGER|RULE) (?!ALL ).*",
                    "SQL triggers and rules are not supported; use ON UPDATE CURRENT_TIMESTAMP for a time of change, a"
                            + " CHECK for a rule, or a stream, for which 'partita trigger' runs a program"),
            new Refused(
                    "(DECLARE|DELIMITER) .*",
                    "procedural code stands only in a block; write DO $$ DECLARE … BEGIN … END $$"),
            new Refused(
                    OBJECT + "EXTENSION .*",
                    "this extension is not supported; Partita has only citext, vector, and the random values and hashes of uuid-ossp and pgcrypto"),
            new Refused(
                    "CREATE TYPE \\S+ (AS RANGE |AS )?\\( .*|ALTER TYPE \\S+ \\S+ ATTRIBUTE .*",
                    "composite, range and base types are not supported; use JSONB or several columns"),
            new Refused(
                    "CREATE( OR REPLACE| GLOBAL| LOCAL)? TEMP(ORARY)? (?!VIEW |TABLE ).*",
                    "only tables and views can be temporary; create an ordinary one, and drop it afterwards"),
            new Refused(
                    OBJECT
                            + "SCHEMA .*|CREATE (TABLE|TYPE|(MATERIALIZED )?VIEW|SEQUENCE)( IF NOT EXISTS)? \\S+ \\. .*|ALTER (MATERIALIZED )?\\S+ \\S+ SET SCHEMA .*",
                    "the only schema is public, and changes of schemas are not supported; the property tablePrefix keeps sets of tables apart"),
            new Refused(
                    "ALTER DATABASE .*",
                    "this change of a database is not supported; ALTER DATABASE name takes SET and RESET, and 'partita copy' moves tables"),
            new Refused(OBJECT + "TEXT SEARCH .*", "text search is not supported; use LIKE or a regular expression"),
            new Refused(
                    OBJECT + "POLICY .*|" + ALTER_TABLE + "(ENABLE|FORCE) ROW LEVEL .*",
                    "row level security is not supported; 'partita policy' limits a user to some keys"),
            new Refused(
                    OBJECT + "(FOREIGN|SERVER|PUBLICATION|SUBSCRIPTION) .*",
                    "foreign tables and logical replication are not supported; CHANGES(table) reads the changes of a table"),
            new Refused(OBJECT + "COLLATION .*", "collations are not supported; a CITEXT column compares without case"),
            new Refused(
                    "(LISTEN|UNLISTEN|NOTIFY) .*",
                    "notifications are not supported; CHANGES(table) FOLLOW waits for changes"),
            new Refused(ALTER_TABLE + "(NO )?INHERIT .*", INHERITANCE),
            new Refused(
                    "ALTER [^']* (AT|DE)TACH PARTITION .*|CREATE TABLE( IF NOT EXISTS)? \\S+ PARTITION OF .*",
                    PARTITIONS));

    private record Refused(Pattern words, String message) {
        Refused(String words, String message) {
            this(Pattern.compile(words, Pattern.DOTALL), message);
        }
    }

    /** PostgreSQL's names of collations that order text as a language does, such as "en_US.utf8" and "de-x-icu". */
    private static final Pattern LOCALE = Pattern.compile("(?i)\"?([a-z]{2,3}_[a-z]{2}([.@].*)?|.*-x-icu|unicode)\"?");

    private UnsupportedStatements() {}

    /**
     * Returns only if the statement is left to the grammar.
     *
     * @param words its first tokens in capitals, each followed by a blank
     */
    static void refuse(Source source, TokenList tokens, String words) {
        for (Refused refused : REFUSED) {
            if (refused.words().matcher(words).matches()) {
                throw source.unsupported(tokens.get(0), refused.message());
            }
        }
        if (tokens.type(1) == PartitaLexer.TABLE
                || tokens.type(2) == PartitaLexer.TABLE
                || (tokens.size() > 1 && source.text(tokens.get(1)).equalsIgnoreCase("DOMAIN"))) {
            refuseClauses(source, tokens);
        }
    }

    private static void refuseClauses(Source source, TokenList tokens) {
        for (int at = 1; at < tokens.size() && tokens.type(at) != PartitaLexer.SELECT; at++) {
            int type = tokens.type(at);
            int next = tokens.type(at + 1);
            boolean followsColumns = tokens.type(at - 1) == PartitaLexer.RPAREN;
            if (type == PartitaLexer.COLLATE
                    && LOCALE.matcher(
                                    source.text(tokens.get(tokens.type(at + 2) == PartitaLexer.DOT ? at + 3 : at + 1)))
                            .matches()) {
                throw source.unsupported(
                        tokens.get(at),
                        "the collations of languages are not supported, and text is ordered by its bytes; leave out COLLATE, or use CITEXT to ignore case");
            } else if (followsColumns && type == PartitaLexer.PARTITION && next == PartitaLexer.BY) {
                throw source.unsupported(tokens.get(at), PARTITIONS);
            } else if (followsColumns
                    && next == PartitaLexer.LPAREN
                    && source.text(tokens.get(at)).equalsIgnoreCase("INHERITS")) {
                throw source.unsupported(tokens.get(at), INHERITANCE);
            } else if (type == PartitaLexer.EXCLUDE
                    && (next == PartitaLexer.USING
                            || (next == PartitaLexer.LPAREN && tokens.type(at + 3) == PartitaLexer.WITH))
                    && tokens.type(at - 1) != PartitaLexer.INDEX) {
                throw source.unsupported(
                        tokens.get(at),
                        "exclusion constraints are not supported; use UNIQUE, or check in a SERIALIZABLE transaction");
            }
        }
    }
}
