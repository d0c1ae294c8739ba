package io.partita.planner.model.session;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/** What Partita answers where a program asks PostgreSQL about itself. */
public final class PostgresqlSettings {
    public static final String PRODUCT = "PostgreSQL";

    /** The release with whose answers the dialect is compared. */
    public static final int MAJOR_VERSION = 15;

    public static final String VERSION = MAJOR_VERSION + ".0";
    public static final String DATABASE = "partita";
    public static final String SCHEMA = "public";

    /** A row of SHOW ALL. */
    public record Setting(String name, String value, String description) {}

    private PostgresqlSettings() {}

    /** The settings of a session in a time zone, by name. */
    public static List<Setting> in(ZoneId zone) {
        return List.of(
                new Setting("bytea_output", "hex", "the text of binary values"),
                new Setting("client_encoding", "UTF8", "the character set of the client"),
                new Setting("DateStyle", "ISO, MDY", "the text of dates"),
                new Setting("integer_datetimes", "on", "whether times are exact"),
                new Setting("lc_collate", "C", "the order of text"),
                new Setting("max_identifier_length", "255", "the longest name of a table"),
                new Setting("search_path", SCHEMA, "the only schema"),
                new Setting("server_encoding", "UTF8", "the character set of stored text"),
                new Setting("server_version", VERSION, "the release of PostgreSQL that the dialect follows"),
                new Setting("server_version_num", String.valueOf(MAJOR_VERSION * 10_000), "that release as a number"),
                new Setting("standard_conforming_strings", "on", "whether a backslash in a text stands for itself"),
                new Setting(
                        "TimeZone",
                        zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId(),
                        "the time zone of the session"));
    }
}
