package io.partita.planner.model.session;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What Partita answers where a program asks PostgreSQL about itself. */
public final class PostgresqlSettings {
    public static final String PRODUCT = "PostgreSQL";

    /** The release with whose answers the dialect is compared. */
    public static final int MAJOR_VERSION = 15;

    public static final String VERSION = MAJOR_VERSION + ".0";
    public static final String DATABASE = "partita";
    public static final String SCHEMA = "public";

    /** The unlisted setting that PG_BACKEND_PID() gives. */
    public static final String BACKEND = "backend";

    /** A row of SHOW ALL. */
    public record Setting(String name, String value, String description) {}

    private PostgresqlSettings() {}

    /** The settings of the session of an execution, or the defaults without one. */
    public static List<Setting> of(@Nullable Execution execution) {
        return execution == null
                ? in(ZoneOffset.UTC)
                : in(execution.timeZone()).stream()
                        .map(each -> new Setting(
                                each.name(),
                                execution.settings().getOrDefault(each.name(), each.value()),
                                each.description()))
                        .toList();
    }

    /** The defaults in a time zone, by name. */
    public static List<Setting> in(ZoneId zone) {
        return List.of(
                new Setting("application_name", "", "the name that the client has given itself"),
                new Setting("bytea_output", "hex", "the text of binary values"),
                new Setting("client_encoding", "UTF8", "the character set of the client"),
                new Setting("client_min_messages", "notice", "with error, the client gets no warnings"),
                new Setting("DateStyle", "ISO, MDY", "the text of dates"),
                new Setting("default_table_access_method", "heap", "the method that pg_class gives every table"),
                new Setting("default_transaction_isolation", "read committed", "the isolation of new transactions"),
                new Setting("default_transaction_read_only", "off", "whether new transactions refuse writes"),
                new Setting("extra_float_digits", "1", "floating-point numbers have their shortest exact text"),
                new Setting("integer_datetimes", "on", "whether times are exact"),
                new Setting("IntervalStyle", "postgres", "the text of intervals"),
                new Setting("lc_collate", "C", "the order of text"),
                new Setting("lock_timeout", "30s", "how long a statement waits for a lock"),
                new Setting("max_identifier_length", "255", "the longest name of a table"),
                new Setting("max_index_keys", "32", "how many columns of a key a client should look for"),
                new Setting("search_path", SCHEMA, "the only schema"),
                new Setting("server_encoding", "UTF8", "the character set of stored text"),
                new Setting("server_version", VERSION, "the release of PostgreSQL that the dialect follows"),
                new Setting("server_version_num", String.valueOf(MAJOR_VERSION * 10_000), "that release as a number"),
                new Setting("standard_conforming_strings", "on", "whether a backslash in a text stands for itself"),
                new Setting("statement_timeout", "0", "how long a statement may take"),
                new Setting(
                        "TimeZone", zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId(), "the time zone of the session"),
                new Setting("transaction_isolation", "read committed", "the isolation of this transaction"),
                new Setting("transaction_read_only", "off", "whether this transaction refuses writes"));
    }
}
