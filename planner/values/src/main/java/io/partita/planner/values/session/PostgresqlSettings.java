package io.partita.planner.values.session;

/** What Partita answers where a program asks PostgreSQL about itself. */
public final class PostgresqlSettings {
    public static final String PRODUCT = "PostgreSQL";

    /** The release with whose answers the dialect is compared. */
    public static final int MAJOR_VERSION = 15;

    public static final String VERSION = MAJOR_VERSION + ".0";

    public static final String SCHEMA = "public";

    /** The unlisted setting by which a gateway passes the number of its session on to a server. */
    public static final String BACKEND = "backend";

    private PostgresqlSettings() {}
}
