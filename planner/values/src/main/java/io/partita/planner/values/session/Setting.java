package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A name that SET or SHOW takes, and the table of all such names.
 *
 * @param name as SHOW ALL writes it
 * @param initial its value until a session changes it
 * @param description empty for a setting that SHOW does not know
 * @param pattern of the values that SET takes, in any letter case
 * @param advice says which values those are
 */
public record Setting(String name, Effect effect, String initial, String description, String pattern, String advice) {
    public static final String TIME_ZONE = "TimeZone";
    public static final String LOCK_TIMEOUT = "lock_timeout";
    public static final String STATEMENT_TIMEOUT = "statement_timeout";
    public static final String MESSAGES = "client_min_messages";
    public static final String DEFAULT_ISOLATION = "default_transaction_isolation";
    public static final String DEFAULT_READ_ONLY = "default_transaction_read_only";
    public static final String ISOLATION = "transaction_isolation";
    public static final String READ_ONLY = "transaction_read_only";
    public static final String APPLICATION = "application_name";
    public static final String IDLE_TIMEOUT = "idle_in_transaction_session_timeout";
    public static final String AUTHORIZATION = "session_authorization";

    public static final String INTERVAL_STYLE = "IntervalStyle";
    public static final String ISO_INTERVALS = "iso_8601";

    /** Begins the name of a connection property. */
    public static final String PROPERTY = "partita.";

    public static final String EDITION = PROPERTY + "edition";

    private static final int MOST_VALUES = 200;
    private static final String DATE_STYLE = "DateStyle";
    private static final String ANY = ".{0,1000}";
    private static final String ON = "on|true|yes|1";
    private static final String OFF = "off|false|no|0";
    private static final String SWITCH = ON + "|" + OFF;
    private static final String LEVEL = "read\\s+(un)?committed|repeatable\\s+read|serializable";
    private static final String LEVELS = "read committed, repeatable read or serializable";
    private static final String TIMES = "milliseconds, a time such as '5s', or DEFAULT";

    /** What SET does. */
    public enum Effect {
        /** It is refused. */
        CONSTANT,
        /** It only warns, because Partita has no such thing, unless the value holds anyway. Values that ask for such a thing are refused. */
        NONE,
        /** It takes the spellings of the only behaviour that there is. */
        FIXED,
        /** PostgreSQL's port keeps the value. Other connections only warn. */
        OF_CLIENT,
        /** PostgreSQL's port acts on the value. Other connections refuse it, because JDBC has methods for it. */
        OF_PORT,
        /** A session in a server or gateway acts on the value. Other connections only warn. */
        OF_SESSION,
        /** Every connection acts on the value. */
        OF_CONNECTION,
        /** It does what SET TRANSACTION does. */
        OF_TRANSACTION,
        /** It takes only the user of the session. */
        OF_USER
    }

    private static final List<Setting> ALL = List.of(
            of(APPLICATION, Effect.OF_CLIENT, "", "the name that the client has given itself"),
            of("bytea_output", Effect.FIXED, "hex", "the text of binary values").taking("hex", "hex"),
            of("client_encoding", Effect.FIXED, "UTF8", "the character set of the client")
                    .taking("'?utf-?8\\w*'?|unicode|sql_ascii", "UTF8; for psql, set PGCLIENTENCODING=UTF8"),
            of(MESSAGES, Effect.OF_CLIENT, "notice", "with error, the client gets no warnings")
                    .taking("debug[1-5]?|log|info|notice|warning|error|fatal|panic", "notice, warning or error"),
            of(DATE_STYLE, Effect.OF_CLIENT, "ISO, MDY", "the text of dates")
                    .taking("iso(\\s*,\\s*(mdy|ymd|dmy))?", "ISO"),
            of("default_table_access_method", Effect.NONE, "heap", "the method that pg_class gives every table"),
            of(DEFAULT_ISOLATION, Effect.OF_PORT, "read committed", "the isolation of new transactions")
                    .taking(LEVEL, LEVELS),
            of(DEFAULT_READ_ONLY, Effect.OF_PORT, "off", "whether new transactions refuse writes")
                    .taking(SWITCH, "on or off"),
            of("extra_float_digits", Effect.OF_CLIENT, "1", "floating-point numbers have their shortest exact text")
                    .taking("-?\\d{1,2}", "a whole number"),
            of(IDLE_TIMEOUT, Effect.OF_SESSION, "0", "how long a transaction may be idle before its session ends")
                    .taking(TimeoutText.FORM, TIMES),
            of("in_hot_standby", Effect.CONSTANT, "off", "whether the server takes no writes"),
            of("integer_datetimes", Effect.CONSTANT, "on", "whether times are exact"),
            of(INTERVAL_STYLE, Effect.OF_CLIENT, "postgres", "the text of intervals")
                    .taking("postgres|" + ISO_INTERVALS, "postgres or " + ISO_INTERVALS),
            of("is_superuser", Effect.CONSTANT, "off", "whether the user is exempt from policies"),
            of("jit", Effect.NONE, "off", "whether queries are compiled"),
            of("lc_collate", Effect.CONSTANT, "C", "the order of text"),
            of("lc_messages", Effect.FIXED, "C", "the language of messages")
                    .taking("(c|posix|en\\w*)(\\..*)?|", "C or an English locale"),
            of("lc_ctype", Effect.CONSTANT, "C.UTF-8", "the classes of characters"),
            of("lc_monetary", Effect.FIXED, "C", "the text of money").taking("(c|posix)(\\..*)?|", "C"),
            of("lc_numeric", Effect.FIXED, "C", "the text of numbers").taking("(c|posix)(\\..*)?|", "C"),
            of("lc_time", Effect.FIXED, "C", "the text of months and days").taking("(c|posix)(\\..*)?|", "C"),
            of(LOCK_TIMEOUT, Effect.OF_CONNECTION, "30s", "how long a statement waits for a lock")
                    .taking(TimeoutText.FORM, TIMES),
            of("max_identifier_length", Effect.CONSTANT, "255", "the longest name of a table"),
            of("max_index_keys", Effect.CONSTANT, "32", "how many columns of a key a client should look for"),
            of("replication", Effect.FIXED, "", "")
                    .taking(OFF, "only false; CHANGES(table) reads the changes of a table"),
            of("role", Effect.OF_USER, "none", "the role that the session has assumed"),
            of("search_path", Effect.NONE, PostgresqlSettings.SCHEMA, "the only schema")
                    .taking(
                            "(\"?(\\$user|pg_catalog)\"? ?, ?){0,2}\"?public\\b.*|\"?pg_catalog\"?|",
                            "the only schema is public, and changes of schemas are not supported; the property tablePrefix keeps sets of tables apart"),
            of("server_encoding", Effect.CONSTANT, "UTF8", "the character set of stored text"),
            of(
                    "server_version",
                    Effect.CONSTANT,
                    PostgresqlSettings.VERSION,
                    "the release of PostgreSQL that the dialect follows"),
            of(
                    "server_version_num",
                    Effect.CONSTANT,
                    String.valueOf(PostgresqlSettings.MAJOR_VERSION * 10_000),
                    "that release as a number"),
            of(AUTHORIZATION, Effect.OF_USER, "", "the user of the session"),
            of("session_replication_role", Effect.NONE, "", "")
                    .taking(
                            "origin",
                            "session_replication_role is not supported; use ALTER TABLE .. DISABLE TRIGGER ALL"),
            of("standard_conforming_strings", Effect.NONE, "on", "whether a backslash in a text stands for itself")
                    .taking(
                            ON,
                            "standard_conforming_strings = off is not supported; write text with backslash escapes as E'..'"),
            of(STATEMENT_TIMEOUT, Effect.OF_CONNECTION, "0", "how long a statement may take")
                    .taking(TimeoutText.FORM, TIMES),
            of(TIME_ZONE, Effect.OF_CONNECTION, "UTC", "the time zone of the session"),
            of(ISOLATION, Effect.OF_TRANSACTION, "read committed", "the isolation of this transaction")
                    .taking(LEVEL, LEVELS),
            of(READ_ONLY, Effect.OF_TRANSACTION, "off", "whether this transaction refuses writes")
                    .taking(SWITCH, "on or off"));

    /** Dumps and migrations of PostgreSQL and MySQL set these, and those that begin with {@code enable_}. */
    private static final Set<String> FOREIGN = Set.of(
            "check_function_bodies",
            "default_tablespace",
            "default_with_oids",
            "escape_string_warning",
            "foreign_key_checks",
            "synchronize_seqscans",
            "maintenance_work_mem",
            "row_security",
            "sql_notes",
            "synchronous_commit",
            "transaction_timeout",
            "unique_checks",
            "work_mem",
            "xmloption");

    private static Setting of(String name, Effect effect, String initial, String description) {
        return new Setting(name, effect, initial, description, ANY, "a value of up to 1,000 characters");
    }

    private Setting taking(String values, String words) {
        return new Setting(name, effect, initial, description, values, words);
    }

    /** Whether SHOW ALL has it. The others only answer the clients that ask for them by name. */
    public boolean isInShowAll() {
        return effect != Effect.OF_USER
                && !List.of(
                                IDLE_TIMEOUT,
                                "in_hot_standby",
                                "is_superuser",
                                "jit",
                                "lc_ctype",
                                "lc_messages",
                                "lc_monetary",
                                "lc_numeric",
                                "lc_time")
                        .contains(name);
    }

    /** Returns the settings that SHOW knows, in alphabetical order. */
    public static Stream<Setting> listed() {
        return ALL.stream().filter(setting -> !setting.description.isEmpty());
    }

    /** Finds the setting of a name in lower case. Only the driver knows which properties exist. */
    public static Optional<Setting> named(String name) {
        if (name.equals(EDITION) || name.equals("edition")) {
            return Optional.of(of(EDITION, Effect.OF_CONNECTION, "", ""));
        } else if (name.startsWith(PROPERTY)) {
            return Optional.of(of(name.replace("_", ""), Effect.OF_PORT, "", ""));
        }
        if (isOfProgram(name)) {
            return Optional.of(of(name, Effect.OF_CONNECTION, "", ""));
        }
        return FOREIGN.contains(name) || name.startsWith("enable_")
                ? Optional.of(of(name, Effect.NONE, "", ""))
                : ALL.stream()
                        .filter(setting -> setting.name.equalsIgnoreCase(name))
                        .findFirst();
    }

    /** Whether a name is one of a program's own, such as {@code app.tenant}. */
    public static boolean isOfProgram(String name) {
        return !name.startsWith(PROPERTY) && name.matches("\\w{1,63}(\\.\\w{1,63}){1,4}");
    }

    /** Refuses more values than a connection keeps. They travel with each of its statements. */
    public static void requireFew(int values) {
        if (values > MOST_VALUES) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED, "a connection has at most " + MOST_VALUES + " settings; RESET some");
        }
    }

    public boolean takes(String value) {
        return value.matches("(?is)" + pattern);
    }

    /** Whether a value asks for what holds in every session anyway. Null stands for the initial value. */
    public boolean holdsAnyway(@Nullable String value) {
        return value == null
                || switch (name) {
                    case "standard_conforming_strings", "session_replication_role" -> takes(value);
                    case "search_path" ->
                        value.matches("(?i)(\"?(\\$user|pg_catalog|public)\"?[ ,]*){1,4}")
                                && value.toLowerCase(Locale.ROOT).contains("public");
                    case "synchronous_commit" -> value.matches("(?i)" + ON);
                    case "jit",
                            "default_with_oids",
                            "escape_string_warning",
                            "row_security",
                            "check_function_bodies",
                            "transaction_timeout" -> value.matches("(?i)" + OFF);
                    default -> value.equalsIgnoreCase(initial);
                };
    }

    /** Returns a value that it {@link #takes}, as SHOW writes it. */
    public String normalized(String value) {
        String lower = value.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        if (pattern.equals(SWITCH)) {
            return lower.matches(ON) ? "on" : "off";
        } else if (name.equals(DATE_STYLE)) {
            return value.contains(",") ? value.toUpperCase(Locale.ROOT).replaceAll("\\s*,\\s*", ", ") : initial;
        }
        return pattern.equals(ANY) ? value : lower;
    }

    /** Returns its value in the session of an execution, or without one, the initial value. */
    public String valueIn(@Nullable Execution execution) {
        if (execution == null) {
            return initial;
        }
        return switch (name) {
            case TIME_ZONE -> SessionZones.text(execution.timeZone(), execution.options());
            case AUTHORIZATION -> execution.options().user();
            default -> execution.settings().getOrDefault(name, initial);
        };
    }
}
