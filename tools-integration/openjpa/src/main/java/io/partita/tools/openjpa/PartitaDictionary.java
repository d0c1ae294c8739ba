package io.partita.tools.openjpa;

import org.apache.openjpa.jdbc.sql.PostgresDictionary;

/** PostgreSQL's SQL, with names that stay as they were written. OpenJPA would take those with capitals for quoted ones, and not know them again. */
@SuppressWarnings("unchecked") // It inherits a method with a raw type.
public final class PartitaDictionary extends PostgresDictionary {

    public PartitaDictionary() {
        platform = "Partita";
        schemaCase = SCHEMA_CASE_PRESERVE;
    }
}
