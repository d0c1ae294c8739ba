package io.partita.planner.catalog.table;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.VectorOperator;
import io.partita.planner.values.type.VectorValues;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The statement that creates a vector index. It spells out what the columns of the table do not declare. */
public record VectorIndexText(TableDefinition table, VectorIndex index, UnaryOperator<String> names) {

    String statement(String tableName) {
        return "CREATE INDEX " + names.apply(index.name()) + " ON " + tableName + " USING hnsw " + columns()
                + switch (index.projection().kind()) {
                    case KEYS_ONLY -> "";
                    case ALL -> " PROJECTION ALL";
                    case INCLUDE ->
                        index.projection().included().stream()
                                .sorted()
                                .map(names)
                                .collect(Collectors.joining(", ", " PROJECTION INCLUDE (", ")"));
                }
                + (VectorValues.dimensionsOf(table, index.attribute()) > 0
                        ? ""
                        : " WITH (dimensions = " + index.dimensions() + ")");
    }

    /** The vector with its class of operators, and the filters, in parentheses. */
    public String columns() {
        StringJoiner parts = new StringJoiner(", ", "(", ")");
        parts.add(names.apply(index.attribute()) + " "
                + VectorOperator.of(index.distance()).operatorClass());
        for (KeySchema.KeyAttribute filter : index.searchSchema()) {
            ColumnDefinition column = table.column(filter.name()).orElse(null);
            parts.add(names.apply(filter.name())
                    + (column != null && column.type() == filter.type()
                            ? ""
                            : " " + SqlType.of(filter.type()).sqlName())
                    + (filter.equals(index.partitionKey()) ? " PARTITION KEY" : ""));
        }
        return parts.toString();
    }
}
