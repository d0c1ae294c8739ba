package io.partita.planner.catalog.system;

import io.partita.engine.api.system.StoredNames;
import java.util.Locale;

/** The schemas. */
public enum PgNamespace {
    PG_CATALOG(11),
    PUBLIC(2200),
    INFORMATION_SCHEMA(13_000),
    /** The temporary tables and views of the session. */
    PG_TEMP_1(16_000);

    /** PostgreSQL's comment on the schema public, which code generators copy. */
    static final String PUBLIC_COMMENT = "standard public schema";

    private final long oid;

    PgNamespace(long oid) {
        this.oid = oid;
    }

    static PgNamespace of(String storedName) {
        return StoredNames.isTemporary(storedName) ? PG_TEMP_1 : PUBLIC;
    }

    long oid() {
        return oid;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
