package io.partita.planner.catalog.system;

import io.partita.planner.values.session.Setting;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The views of {@code pg_catalog} that describe the database and the session. The only role is the user of the session. */
final class DatabaseViews {
    /** PostgreSQL's number of the encoding. */
    static final int UTF8 = 6;

    private static final long TABLESPACE_OID = 1663;

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_namespace", SchemaObjects::namespaces)
                    .with("oid", PgNamespace::oid)
                    .with("nspname", PgNamespace::text)
                    .with("nspowner", schema -> Oids.USER),
            CatalogView.of("pg_database", SchemaObjects::databases)
                    .with("oid", Oids::ofDatabase)
                    .with("datname", name -> name)
                    .with("datdba", name -> Oids.USER)
                    .with("encoding", name -> UTF8)
                    .with("datlocprovider", name -> "c")
                    .with("datconnlimit", name -> -1)
                    .with("datallowconn", name -> true)
                    .with("dattablespace", name -> TABLESPACE_OID)
                    .with("datcollate datctype", name -> "C"),
            CatalogView.of("pg_tablespace", objects -> Stream.of("pg_default"))
                    .with("oid", name -> TABLESPACE_OID)
                    .with("spcname", name -> name)
                    .with("spcowner", name -> Oids.USER),
            roles("pg_roles"),
            roles("pg_authid"),
            users("pg_user"),
            users("pg_shadow"),
            CatalogView.of(
                            "pg_timezone_names",
                            objects -> ZoneId.getAvailableZoneIds().stream().sorted())
                    .with("name", zone -> zone),
            CatalogView.of(
                            "pg_settings",
                            objects -> Setting.listed()
                                    .filter(Setting::isInShowAll)
                                    .map(each -> Map.entry(
                                            each,
                                            each.valueIn(objects.arguments().execution()))))
                    .with("name", row -> row.getKey().name())
                    .with("setting", Map.Entry::getValue)
                    // No SET changes the search path. DBeaver builds its own of this column.
                    .with("reset_val", row -> row.getKey().name().equals("search_path") ? row.getValue() : null)
                    .with("short_desc", row -> row.getKey().description()));

    private DatabaseViews() {}

    private static CatalogView.Definition<String> roles(String view) {
        return CatalogView.of(view, objects -> Stream.of(objects.user()))
                .with("oid", name -> Oids.USER)
                .with("rolname", name -> name)
                .with("rolinherit rolcanlogin", name -> true)
                .with("rolsuper rolcreaterole rolcreatedb rolreplication rolbypassrls", name -> false)
                .with("rolconnlimit", name -> -1)
                .with("rolpassword", name -> "********");
    }

    private static CatalogView.Definition<String> users(String view) {
        return CatalogView.of(view, objects -> Stream.of(objects.user()))
                .with("usename", name -> name)
                .with("usesysid", name -> Oids.USER)
                .with("usecreatedb usesuper userepl usebypassrls", name -> false)
                .with("passwd", name -> "********");
    }
}
