package io.partita.planner.catalog.system;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of {@code pg_stats}, from the sample by which the planner estimates.
 *
 * @param known the values of the sampled rows that are not NULL
 */
record ColumnStatistics(PgTable table, String column, SampledRows sample, List<AttributeValue> known) {
    static final CatalogView.Definition<ColumnStatistics> VIEW = CatalogView.keyed(
                    "pg_stats",
                    "tablename",
                    (objects, only) -> InformationSchema.relations(objects, only).stream()
                            .flatMap(relation ->
                                    relation instanceof PgTable table ? of(table, objects) : Stream.empty()))
            .with("schemaname", row -> row.table().namespace().text())
            .with("tablename", row -> row.table().name())
            .with("attname", ColumnStatistics::column)
            .with("inherited", row -> false)
            .with(
                    "null_frac",
                    row -> (double) (row.sample().size() - row.known().size())
                            / row.sample().size())
            .with(
                    "avg_width",
                    row -> Math.round(row.known().stream()
                            .mapToLong(ItemSize::of)
                            .average()
                            .orElse(0)))
            .with(
                    "n_distinct",
                    row -> row.sample()
                            .variety(
                                    List.of(valueOf(row.column())), row.sample().all(), KeyPart.arguments())
                            .map(variety -> Math.round(variety.distinct()))
                            .orElse(0L));

    private static Stream<ColumnStatistics> of(PgTable table, SchemaObjects objects) {
        SampledRows sample =
                objects.catalog().statistics().current(table.table().name());
        return sample == null || sample.size() == 0
                ? Stream.empty()
                : table.columns().stream()
                        .map(Column::name)
                        .flatMap(column -> Stream.ofNullable(sample.values(valueOf(column), KeyPart.arguments()))
                                .map(values -> new ColumnStatistics(
                                        table,
                                        column,
                                        sample,
                                        values.stream().filter(Truth::isKnown).toList())));
    }

    private static Scalar valueOf(String column) {
        return new Scalar.Attribute(Path.of(column));
    }
}
