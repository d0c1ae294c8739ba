package io.partita.planner.model.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.type.DeclaredType;
import io.partita.planner.model.type.Domain;
import io.partita.planner.model.type.PostgresqlType;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views of {@code information_schema}, apart from those of {@link KeyViews}. */
final class InformationSchema {
    private record TableRow(String name, boolean isView) {}

    private static final int SECOND_DIGITS = 6;

    private static final Map<PostgresqlType, Integer> BITS = Map.of(
            PostgresqlType.INT2,
            16,
            PostgresqlType.INT4,
            32,
            PostgresqlType.INT8,
            64,
            PostgresqlType.FLOAT4,
            24,
            PostgresqlType.FLOAT8,
            53);

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.keyed("tables", "table_name", InformationSchema::tables)
                    .qualified("table", TableRow::name)
                    .text("table_type", row -> row.isView() ? "VIEW" : "BASE TABLE"),
            CatalogView.keyed("columns", "table_name", (objects, only) -> objects.attributes(relations(objects, only)))
                    .qualified("table", row -> row.relation().name())
                    .text("column_name", row -> row.column().name())
                    .bigint("ordinal_position", PgAttribute::number)
                    .text("column_default", InformationSchema::byDefault)
                    .text("is_nullable", row -> yesOrNo(row.column().isNullable()))
                    .text("data_type", InformationSchema::dataType)
                    .bigint("character_maximum_length", row -> size(row, SqlType.STRING, 0))
                    .bigint("numeric_precision", InformationSchema::precision)
                    .bigint("numeric_scale", InformationSchema::scale)
                    .text("is_identity", row -> yesOrNo(!row.identity().isEmpty()))
                    .text("udt_name", (objects, row) -> underlying(objects, row).name())
                    .text("domain_name", row -> row.column().userType() instanceof Domain domain ? domain.name() : null)
                    .text("is_generated", row -> row.column().generated() == null ? "NEVER" : "ALWAYS")
                    .text("generation_expression", row -> row.column().generated())
                    .bigint("datetime_precision", InformationSchema::secondDigits)
                    .text("udt_catalog", (objects, row) -> objects.database())
                    .text(
                            "udt_schema",
                            (objects, row) ->
                                    underlying(objects, row).namespace().text())
                    .nulls(SqlType.STRING, "collation_name"),
            CatalogView.of("sequences", SchemaObjects::sequences)
                    .qualified("sequence", Sequence::name)
                    .text("data_type", sequence -> "bigint")
                    .text(
                            "start_value",
                            sequence -> String.valueOf(sequence.limits().first()))
                    .text(
                            "minimum_value",
                            sequence -> String.valueOf(sequence.limits().min()))
                    .text(
                            "maximum_value",
                            sequence -> String.valueOf(sequence.limits().max()))
                    .text("increment", sequence -> String.valueOf(sequence.increment()))
                    .text("cycle_option", sequence -> yesOrNo(sequence.limits().cycles())),
            CatalogView.of("views", objects -> objects.all(PgRelation.OfView.class))
                    .qualified("table", PgRelation::name)
                    .text("view_definition", row -> row.view().writtenQuery()),
            CatalogView.of("schemata", objects -> Stream.of(PgNamespace.values()))
                    .text("catalog_name", (objects, schema) -> objects.database())
                    .text("schema_name", PgNamespace::text)
                    .text("schema_owner", (objects, schema) -> objects.user()),
            CatalogView.of("character_sets", objects -> Stream.of("UTF8")).text("character_set_name", name -> name));

    private InformationSchema() {}

    static String yesOrNo(boolean truth) {
        return truth ? "YES" : "NO";
    }

    private static List<PgRelation> relations(SchemaObjects objects, @Nullable AttributeValue only) {
        return objects.tablesAndViews(only, new Oids("relation"));
    }

    /** The dialect {@code sql} lists the names without a request for each table, and so also those that the user may not describe. */
    private static Stream<TableRow> tables(SchemaObjects objects, @Nullable AttributeValue only) {
        return objects.isOfPostgresql()
                ? relations(objects, only).stream()
                        .map(relation -> new TableRow(relation.name(), relation instanceof PgRelation.OfView))
                : Stream.concat(
                        objects.tableNames(only).map(name -> new TableRow(name, false)),
                        objects.views(only).map(view -> new TableRow(view.name(), true)));
    }

    private static @Nullable String byDefault(SchemaObjects objects, PgAttribute row) {
        String expression = row.column().generated() == null ? row.expression() : null;
        return expression != null && objects.isOfPostgresql() ? PgText.expression(expression, false) : expression;
    }

    private static String dataType(SchemaObjects objects, PgAttribute row) {
        PgType type = underlying(objects, row);
        if (type.isEnum()) {
            return "USER-DEFINED";
        } else if (!objects.isOfPostgresql()) {
            return DeclaredType.of(row.column().declaredType()).name().toLowerCase(Locale.ROOT);
        }
        return type.isArray() ? "ARRAY" : type.text(-1);
    }

    /** The type of a column, or the base of its domain. */
    private static PgType underlying(SchemaObjects objects, PgAttribute row) {
        return row.column().userType() instanceof Domain ? PgType.of(row.column()) : row.type(objects);
    }

    private static @Nullable Integer precision(SchemaObjects objects, PgAttribute row) {
        PgType type = PgType.of(row.column());
        return objects.isOfPostgresql() && !type.isArray() && BITS.containsKey(type.base())
                ? BITS.get(type.base())
                : size(row, SqlType.NUMBER, 0);
    }

    private static @Nullable Integer scale(SchemaObjects objects, PgAttribute row) {
        return precision(objects, row) == null || row.column().type() == SqlType.DOUBLE
                ? null
                : Objects.requireNonNullElse(size(row, SqlType.NUMBER, 1), 0);
    }

    private static @Nullable Integer secondDigits(PgAttribute row) {
        SqlType type = row.column().type();
        return type.isTemporal()
                ? Objects.requireNonNullElse(size(row, type, 0), type == SqlType.DATE ? 0 : SECOND_DIGITS)
                : null;
    }

    /** A number in the parentheses of the declaration, if the column has that type. */
    private static @Nullable Integer size(PgAttribute row, SqlType type, int place) {
        DeclaredType alias = row.alias();
        if (alias != null) {
            return type == SqlType.STRING && alias.name().endsWith("BIT")
                    ? alias.arguments().stream().findFirst().orElse(null)
                    : null;
        }
        List<Integer> sizes = DeclaredType.of(row.column().declaredType()).arguments();
        return row.column().type() == type && place < sizes.size() ? sizes.get(place) : null;
    }
}
