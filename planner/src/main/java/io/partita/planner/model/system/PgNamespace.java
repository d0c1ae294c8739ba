package io.partita.planner.model.system;

import java.util.Locale;

/** The schemas. */
public enum PgNamespace {
    PG_CATALOG(11),
    PUBLIC(2200),
    INFORMATION_SCHEMA(13_000);

    private final long oid;

    PgNamespace(long oid) {
        this.oid = oid;
    }

    long oid() {
        return oid;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
