package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views of {@code information_schema}, that describe relations and schemas. */
final class InformationSchema {
    private record TableRow(String name, boolean isView, PgNamespace schema) {}

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.keyed("tables", "table_name", InformationSchema::tables)
                    .qualified("table", TableRow::name)
                    .with("table_schema", row -> row.schema().text())
                    .with(
                            "table_type",
                            row -> row.isView()
                                    ? "VIEW"
                                    : row.schema() == PgNamespace.PUBLIC ? "BASE TABLE" : "LOCAL TEMPORARY")
                    .with("is_insertable_into", row -> row.isView() ? null : "YES")
                    .with("is_typed", row -> "NO"),
            ColumnTypeViews.described(
                            CatalogView.keyed(
                                    "columns",
                                    "table_name",
                                    (objects, only) -> objects.attributes(listed(objects, only))),
                            row -> row)
                    .typed(
                            SqlType.BIGINT,
                            "ordinal_position character_maximum_length numeric_precision numeric_scale datetime_precision")
                    .ofRelation(row -> row.relation())
                    .with("column_name", row -> row.column().name())
                    .with("ordinal_position", PgAttribute::number)
                    .with("column_default", (objects, row) -> new PgDefault(objects).of(row))
                    .with("is_nullable", row -> yesOrNo(row.column().isNullable()))
                    .with("is_identity", row -> yesOrNo(!row.identity().isEmpty()))
                    .qualified("domain", ColumnTypeViews::domainOf)
                    .with("is_generated", row -> row.column().generated() == null ? "NEVER" : "ALWAYS")
                    .with(
                            "generation_expression",
                            row -> RuleText.bare(row.column().generated()))
                    .with("dtd_identifier", row -> String.valueOf(row.number()))
                    .with("is_self_referencing", row -> "NO")
                    .with("is_updatable", row -> row.relation() instanceof PgTable ? "YES" : null)
                    .with(
                            "identity_start",
                            ofIdentity(sequence -> sequence.limits().first()))
                    .with(
                            "identity_minimum",
                            ofIdentity(sequence -> sequence.limits().min()))
                    .with(
                            "identity_maximum",
                            ofIdentity(sequence -> sequence.limits().max()))
                    .with(
                            "identity_cycle",
                            ofIdentity(sequence -> yesOrNo(sequence.limits().cycles())))
                    .with("identity_increment", ofIdentity(Sequence::increment))
                    .with(
                            "identity_generation",
                            row -> Map.of("a", "ALWAYS", "d", "BY DEFAULT").get(row.identity())),
            CatalogView.of("sequences", InformationSchema::sequences)
                    .qualified("sequence", Sequence::name)
                    .with("sequence_name", SchemaObjects::nameOf)
                    .with("data_type", sequence -> "bigint")
                    .with("numeric_precision", sequence -> Long.SIZE)
                    .with("numeric_precision_radix", sequence -> 2)
                    .with("numeric_scale", sequence -> 0)
                    .with(
                            "start_value",
                            sequence -> String.valueOf(sequence.limits().first()))
                    .with(
                            "minimum_value",
                            sequence -> String.valueOf(sequence.limits().min()))
                    .with(
                            "maximum_value",
                            sequence -> String.valueOf(sequence.limits().max()))
                    .with("increment", sequence -> String.valueOf(sequence.increment()))
                    .with("cycle_option", sequence -> yesOrNo(sequence.limits().cycles())),
            CatalogView.of("views", objects -> objects.all(PgRelation.OfView.class))
                    .ofRelation(view -> view)
                    .with("view_definition", row -> row.view().writtenQuery())
                    .with("check_option", row -> row.view().checksWrites() ? "CASCADED" : "NONE")
                    .with("is_trigger_updatable is_trigger_deletable is_trigger_insertable_into", row -> "NO"),
            CatalogView.of(
                            "view_table_usage",
                            objects -> objects.all(PgRelation.OfView.class)
                                    .flatMap(view -> view.view().tables().stream()
                                            .map(table -> Map.entry(view.name(), StoredNames.shown(table)))))
                    .qualified("view", Map.Entry::getKey)
                    .qualified("table", Map.Entry::getValue),
            CatalogView.of(
                            "information_schema_catalog_name",
                            objects -> Stream.of(objects.catalog().databases().current()))
                    .with("catalog_name", name -> name),
            CatalogView.of("collations", objects -> Stream.of("default"))
                    .with("collation_catalog", (objects, name) -> objects.database())
                    .with("collation_schema", name -> PgNamespace.PG_CATALOG.text())
                    .with("collation_name", name -> name)
                    .with("pad_attribute", name -> "NO PAD"),
            CatalogView.of("schemata", SchemaObjects::namespaces)
                    .with("catalog_name", (objects, schema) -> objects.database())
                    .with("schema_name", PgNamespace::text)
                    .with("schema_owner", (objects, schema) -> objects.user()),
            CatalogView.of("character_sets", objects -> Stream.of("UTF8"))
                    .with("character_set_name form_of_use", name -> name)
                    .with("character_repertoire", name -> "UCS"));

    private InformationSchema() {}

    static String yesOrNo(boolean truth) {
        return truth ? "YES" : "NO";
    }

    static List<PgRelation> relations(SchemaObjects objects, @Nullable AttributeValue only) {
        return objects.tablesAndViews(only, new Oids("relation")).stream()
                .filter(relation -> !objects.isOfPostgresql() || !relation.isMaterialized())
                .toList();
    }

    /** The dialect {@code sql} lists the names without a request for each table, and so also those that the user may not describe. */
    private static Stream<TableRow> tables(SchemaObjects objects, @Nullable AttributeValue only) {
        return objects.isOfPostgresql()
                ? listed(objects, only).stream()
                        .map(relation ->
                                new TableRow(relation.name(), !(relation instanceof PgTable), relation.namespace()))
                : Stream.concat(
                        objects.tableNames(only)
                                .map(name -> new TableRow(StoredNames.shown(name), false, PgNamespace.of(name))),
                        objects.views(only).map(view -> new TableRow(view.name(), true, PgNamespace.PUBLIC)));
    }

    private static boolean isWhole(SchemaObjects objects) {
        return objects.execution().options().has(Meaning.EXACT_CATALOG);
    }

    private static List<PgRelation> listed(SchemaObjects objects, @Nullable AttributeValue only) {
        return Stream.concat(
                        relations(objects, only).stream(),
                        SystemCatalog.views().stream()
                                .filter(view -> isWhole(objects)
                                        && (only == null || only.equals(AttributeValue.of(view.name())))))
                .toList();
    }

    private static Stream<Sequence> sequences(SchemaObjects objects) {
        if (!isWhole(objects)) {
            return objects.sequences();
        }
        Set<String> ofIdentities = objects.all(PgTable.class)
                .flatMap(table -> PgAttribute.of(table, table.columns())
                        .filter(column -> !column.identity().isEmpty())
                        .map(column -> table.sequence(column.column())))
                .collect(Collectors.toSet());
        return objects.sequences().filter(sequence -> !ofIdentities.contains(sequence.name()));
    }

    private static BiFunction<SchemaObjects, PgAttribute, @Nullable String> ofIdentity(
            Function<Sequence, Object> property) {
        return (objects, row) -> row.column().byDefault() instanceof ColumnDefault.Identity identity
                        && !row.identity().isEmpty()
                ? objects.sequences()
                        .filter(sequence -> sequence.name().equalsIgnoreCase(identity.sequence()))
                        .findFirst()
                        .map(property)
                        .map(String::valueOf)
                        .orElse(null)
                : null;
    }
}
