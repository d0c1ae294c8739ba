package io.partita.planner.catalog.system;

import java.util.List;
import java.util.stream.Stream;

/** The views in which PostgreSQL counts the use of objects. Each object has its row, and a count that Partita does not keep is NULL. */
final class UsageViews {
    static final List<CatalogView.Definition<?>> ALL = Stream.concat(
                    Stream.of("all", "user").flatMap(UsageViews::of),
                    Stream.of(CatalogView.of("pg_stat_database", SchemaObjects::databases)
                            .with("datid", Oids::ofDatabase)
                            .with("datname", name -> name)))
            .toList();

    private UsageViews() {}

    private static Stream<CatalogView.Definition<?>> of(String scope) {
        return Stream.of(
                ofRelations("pg_stat_" + scope + "_tables", PgTable.class)
                        .with(
                                "n_live_tup",
                                row -> row.table().description().size().items()),
                ofRelations("pg_stat_xact_" + scope + "_tables", PgTable.class),
                ofRelations("pg_statio_" + scope + "_tables", PgTable.class),
                ofRelations("pg_statio_" + scope + "_sequences", PgRelation.OfSequence.class),
                ofIndexes("pg_stat_" + scope + "_indexes"),
                ofIndexes("pg_statio_" + scope + "_indexes"));
    }

    private static <T extends PgRelation> CatalogView.Definition<T> ofRelations(String name, Class<T> kind) {
        return CatalogView.of(name, objects -> objects.all(kind))
                .with("relid", PgRelation::oid)
                .with("schemaname", relation -> relation.namespace().text())
                .with("relname", PgRelation::name);
    }

    private static CatalogView.Definition<PgIndex> ofIndexes(String name) {
        return ofRelations(name, PgIndex.class)
                .with("relid", index -> index.owner().oid())
                .with("relname", index -> index.owner().name())
                .with("indexrelid", PgIndex::oid)
                .with("indexrelname", PgIndex::name);
    }
}
