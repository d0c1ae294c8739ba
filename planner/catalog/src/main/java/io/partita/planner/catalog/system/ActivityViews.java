package io.partita.planner.catalog.system;

import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import java.util.List;
import java.util.Map;

/** The views of the registry of sessions. */
final class ActivityViews {
    static final List<CatalogView.Definition<?>> ALL = List.of(
            of("pg_stat_activity", ActivityRequest.Step.SESSIONS, "datid")
                    .with("usesysid", ActivityViews::user)
                    .with("backend_type", row -> "client backend"),
            of("pg_locks", ActivityRequest.Step.LOCKS, "database")
                    .with(
                            "relation",
                            row -> row.get("table") instanceof AttributeValue.StringValue table
                                    ? Oids.ofTable(table.value())
                                    : null)
                    .with("fastpath", row -> false),
            of("pg_stat_statements", ActivityRequest.Step.STATEMENTS, "dbid")
                    .with("userid", ActivityViews::user)
                    .with("toplevel", row -> true),
            CatalogView.ofMaps("pg_cursors", objects -> objects.execution().session().cursors().stream())
                    .with("is_scrollable", row -> false),
            CatalogView.ofMaps(
                            "pg_prepared_statements",
                            objects -> objects.execution().session().preparedStatements().stream())
                    .with("from_sql", row -> false));

    private ActivityViews() {}

    private static CatalogView.Definition<Map<String, AttributeValue>> of(
            String name, ActivityRequest.Step step, String databaseColumn) {
        return CatalogView.ofMaps(name, objects -> objects.activity(step).map(StoredMap::entries))
                .with(databaseColumn, row -> Oids.ofDatabase(new StoredMap(row).text("datname")));
    }

    private static long user(SchemaObjects objects, Map<String, AttributeValue> row) {
        String name = new StoredMap(row).text("usename");
        return name.equals(objects.user()) ? Oids.USER : new Oids("role").next(name);
    }
}
