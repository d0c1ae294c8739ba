package io.partita.planner.catalog.system;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The views of {@code information_schema} about privileges. The user of the session appears as the owner of all that she sees, without the writes that her policies are sure to refuse. */
final class PrivilegeViews {
    private record Privilege<T>(T object, String action) {}

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("enabled_roles", objects -> Stream.of(objects.user()))
                    .with("role_name", name -> name),
            ofTables("table_privileges"),
            ofTables("role_table_grants"),
            ofColumns("column_privileges"),
            ofColumns("role_column_grants"));

    private PrivilegeViews() {}

    private static boolean mayHave(SchemaObjects objects, PgRelation relation, String privilege) {
        String action = switch (privilege) {
            case "SELECT" -> "GetItem";
            case "INSERT" -> "PutItem";
            case "UPDATE" -> "UpdateItem";
            case "DELETE", "TRUNCATE" -> "DeleteItem";
            default -> "UpdateTable";
        };
        return !(relation instanceof PgTable own) || objects.catalog().may(action, own.table());
    }

    private static CatalogView.Definition<?> ofTables(String name) {
        return PrivilegeViews.<PgRelation>granted(
                        name,
                        Function.identity(),
                        (objects, relations) -> relations.stream(),
                        "INSERT",
                        "SELECT",
                        "UPDATE",
                        "DELETE",
                        "TRUNCATE",
                        "REFERENCES",
                        "TRIGGER")
                .with(
                        "with_hierarchy",
                        row -> InformationSchema.yesOrNo(row.action().equals("SELECT")));
    }

    private static CatalogView.Definition<?> ofColumns(String name) {
        return granted(
                        name,
                        PgAttribute::relation,
                        SchemaObjects::attributes,
                        "INSERT",
                        "SELECT",
                        "UPDATE",
                        "REFERENCES")
                .with("column_name", row -> row.object().column().name());
    }

    private static <T> CatalogView.Definition<Privilege<T>> granted(
            String name,
            Function<T, PgRelation> table,
            BiFunction<SchemaObjects, List<PgRelation>, Stream<T>> source,
            String... actions) {
        return CatalogView.keyed(
                        name,
                        "table_name",
                        (objects, only) -> source.apply(objects, InformationSchema.relations(objects, only))
                                .flatMap(object -> Stream.of(actions)
                                        .filter(action -> mayHave(objects, table.apply(object), action))
                                        .map(action -> new Privilege<>(object, action))))
                .with("grantor grantee", (objects, row) -> objects.user())
                .ofRelation(row -> table.apply(row.object()))
                .with("privilege_type", Privilege::action)
                .with("is_grantable", row -> "YES");
    }
}
