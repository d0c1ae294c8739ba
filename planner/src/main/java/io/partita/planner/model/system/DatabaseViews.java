package io.partita.planner.model.system;

import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.session.Setting;
import io.partita.planner.model.type.SqlType;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The views of {@code pg_catalog} that describe the database and the session. The only role is the user of the session. */
final class DatabaseViews {
    /** PostgreSQL's number of the encoding. */
    static final int UTF8 = 6;

    static final long DATABASE_OID = 5;
    private static final long TABLESPACE_OID = 1663;

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_namespace", objects -> Stream.of(PgNamespace.values()))
                    .bigint("oid", PgNamespace::oid)
                    .text("nspname", PgNamespace::text)
                    .bigint("nspowner", schema -> Oids.USER)
                    .nulls(SqlType.LIST, "nspacl"),
            CatalogView.of("pg_database", objects -> Stream.of(PostgresqlSettings.DATABASE))
                    .bigint("oid", name -> DATABASE_OID)
                    .text("datname", name -> name)
                    .bigint("datdba", name -> Oids.USER)
                    .integer("encoding", name -> UTF8)
                    .text("datlocprovider", name -> "c")
                    .flag("datistemplate", name -> false)
                    .flag("datallowconn", name -> true)
                    .bigint("dattablespace", name -> TABLESPACE_OID)
                    .text("datcollate datctype", name -> "C")
                    .nulls(SqlType.STRING, "daticulocale")
                    .nulls(SqlType.LIST, "datacl"),
            CatalogView.of("pg_tablespace", objects -> Stream.of("pg_default"))
                    .bigint("oid", name -> TABLESPACE_OID)
                    .text("spcname", name -> name),
            CatalogView.of("pg_roles", objects -> Stream.of(objects.user()))
                    .bigint("oid", name -> Oids.USER)
                    .text("rolname", name -> name)
                    .flag("rolinherit rolcanlogin", name -> true)
                    .flag("rolsuper rolcreaterole rolcreatedb rolreplication rolbypassrls", name -> false)
                    .integer("rolconnlimit", name -> -1)
                    .nulls(SqlType.TIMESTAMPTZ, "rolvaliduntil"),
            CatalogView.of("pg_user", objects -> Stream.of(objects.user()))
                    .text("usename", name -> name)
                    .bigint("usesysid", name -> Oids.USER)
                    .flag("usecreatedb usesuper userepl usebypassrls", name -> false)
                    .text("passwd", name -> "********")
                    .nulls(SqlType.TIMESTAMPTZ, "valuntil")
                    .nulls(SqlType.LIST, "useconfig"),
            CatalogView.of(
                            "pg_timezone_names",
                            objects -> ZoneId.getAvailableZoneIds().stream().sorted())
                    .text("name", zone -> zone),
            CatalogView.of(
                            "pg_settings",
                            objects -> Setting.listed()
                                    .filter(Setting::isInShowAll)
                                    .map(each -> Map.entry(
                                            each,
                                            each.valueIn(objects.arguments().execution()))))
                    .text("name", row -> row.getKey().name())
                    .text("setting", Map.Entry::getValue)
                    .text("short_desc", row -> row.getKey().description()));

    private DatabaseViews() {}
}
