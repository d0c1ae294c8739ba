package io.partita.planner.catalog.system;

import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The types of columns, of their elements and of domains, as {@code information_schema} describes them. */
final class ColumnTypeViews {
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

    /** A character has at most so many bytes, and a value of PostgreSQL a gigabyte. */
    private static final int CHARACTER_BYTES = 4;

    private static final int MOST_BYTES = 1 << 30;

    static final List<CatalogView.Definition<?>> ALL = List.of(
            described(
                            CatalogView.of(
                                    "domains",
                                    objects -> objects.types().stream()
                                            .map(PgType::domain)
                                            .filter(Objects::nonNull)),
                            domain -> ofDeclaration(domain.base()))
                    .qualified("domain", Domain::name)
                    .with("domain_default", (objects, domain) -> new PgDefault(objects).of(domain))
                    .with("dtd_identifier", domain -> "1"),
            CatalogView.of(
                            "column_domain_usage",
                            objects -> PgAttribute.declared(objects).filter(row -> domainOf(row) != null))
                    .qualified("domain", ColumnTypeViews::domainOf)
                    .ofRelation(row -> row.relation())
                    .with("column_name", row -> row.column().name()),
            named(CatalogView.of("column_udt_usage", PgAttribute::declared), ColumnTypeViews::underlying)
                    .ofRelation(row -> row.relation())
                    .with("column_name", row -> row.column().name()),
            named(
                            CatalogView.of(
                                    "element_types",
                                    objects -> PgAttribute.declared(objects)
                                            .filter(row -> row.type(objects).isArray())),
                            ColumnTypeViews::element)
                    .qualified("object", row -> row.relation().name())
                    .with("object_type", row -> "TABLE")
                    .with("collection_type_identifier", row -> String.valueOf(row.number()))
                    .with("dtd_identifier", row -> "a" + row.number())
                    .with(
                            "data_type",
                            (objects, row) -> element(objects, row).isEnum()
                                    ? "USER-DEFINED"
                                    : element(objects, row).text(-1)));

    private ColumnTypeViews() {}

    /** Adds the columns that describe a type. */
    static <T> CatalogView.Definition<T> described(CatalogView.Definition<T> view, Function<T, PgAttribute> column) {
        return named(view, (objects, row) -> underlying(objects, column.apply(row)))
                .with("data_type", (objects, row) -> dataType(objects, column.apply(row)))
                .with("character_maximum_length", row -> size(column.apply(row), SqlType.STRING, 0))
                .with("character_octet_length", (objects, row) -> bytes(objects, column.apply(row)))
                .with("numeric_precision", (objects, row) -> precision(objects, column.apply(row)))
                .with("numeric_precision_radix", (objects, row) -> radix(underlying(objects, column.apply(row))))
                .with("numeric_scale", (objects, row) -> scale(objects, column.apply(row)))
                .with("datetime_precision", row -> secondDigits(column.apply(row)));
    }

    private static <T> CatalogView.Definition<T> named(
            CatalogView.Definition<T> view, BiFunction<SchemaObjects, T, PgType> type) {
        return view.with("udt_catalog", (objects, row) -> objects.database())
                .with(
                        "udt_schema",
                        (objects, row) -> type.apply(objects, row).namespace().text())
                .with("udt_name", (objects, row) -> type.apply(objects, row).name());
    }

    /** Stands for a column of a declared type. Any relation serves that has no notes on its columns. */
    static PgAttribute ofDeclaration(String type) {
        return new PgAttribute(
                SystemCatalog.views().get(0),
                1,
                new Column(
                        "", Objects.requireNonNullElse(TypeNames.find(type), SqlType.ANY), type, Column.Origin.VIEW));
    }

    static @Nullable String domainOf(PgAttribute row) {
        return row.column().userType() instanceof Domain domain ? domain.name() : null;
    }

    private static PgType element(SchemaObjects objects, PgAttribute array) {
        return objects.type(array.type(objects).elementOid()).orElseThrow();
    }

    private static @Nullable Long bytes(SchemaObjects objects, PgAttribute row) {
        PgType type = underlying(objects, row);
        Integer length = size(row, SqlType.STRING, 0);
        if (type.isArray() || type.collation() == 0) {
            return null;
        }
        return length == null ? MOST_BYTES : (long) CHARACTER_BYTES * length;
    }

    private static @Nullable Integer radix(PgType type) {
        if (type.isArray() || (type.base() != PostgresqlType.NUMERIC && !BITS.containsKey(type.base()))) {
            return null;
        }
        return type.base() == PostgresqlType.NUMERIC ? 10 : 2;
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
    static PgType underlying(SchemaObjects objects, PgAttribute row) {
        return row.column().userType() instanceof Domain ? PgType.of(row.column()) : row.type(objects);
    }

    static @Nullable Integer precision(SchemaObjects objects, PgAttribute row) {
        PgType type = PgType.of(row.column());
        return objects.isOfPostgresql() && !type.isArray() && BITS.containsKey(type.base())
                ? BITS.get(type.base())
                : size(row, SqlType.NUMBER, 0);
    }

    static @Nullable Integer scale(SchemaObjects objects, PgAttribute row) {
        return precision(objects, row) == null || row.column().type() == SqlType.DOUBLE
                ? null
                : Objects.requireNonNullElse(size(row, SqlType.NUMBER, 1), 0);
    }

    static @Nullable Integer secondDigits(PgAttribute row) {
        SqlType type = row.column().type();
        return type.isTemporal()
                ? Objects.requireNonNullElse(size(row, type, 0), type == SqlType.DATE ? 0 : SECOND_DIGITS)
                : null;
    }

    /** A number in the parentheses of the declaration, if the column has that type. */
    static @Nullable Integer size(PgAttribute row, SqlType type, int place) {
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
