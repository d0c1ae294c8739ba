package io.partita.planner.queries.operator.grouping;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** GROUP BY: reads everything when it is opened. */
public final class Grouping {
    private Grouping() {}

    /**
     * The groups of rows.
     *
     * @param input opens the rows
     */
    public static Cursor<Row> open(RowNode.Aggregate node, Supplier<Cursor<Row>> input, ReadContext context) {
        return grouped(
                GroupKeys.of(node.keys(), node.sets(), context.arguments()),
                node.calls().stream()
                        .map(call -> new Aggregation(call, context.arguments()))
                        .toList(),
                input,
                context);
    }

    /**
     * The same groups, of the tuples that {@link PartialGroups} has made of the rows.
     *
     * @param keys stand for those of the node, over those tuples
     * @param firstState the column of the state of the first call
     */
    public static Cursor<Row> merge(
            RowNode.Aggregate node, List<Scalar> keys, int firstState, Cursor<Row> states, ReadContext context) {
        try (states) {
            List<Aggregation> aggregations = IntStream.range(0, node.calls().size())
                    .mapToObj(i -> new Aggregation(node.calls().get(i), context.arguments(), firstState + i))
                    .toList();
            return grouped(GroupKeys.of(keys, node.sets(), context.arguments()), aggregations, () -> states, context);
        }
    }

    private static Cursor<Row> grouped(
            GroupKeys keys, List<Aggregation> aggregations, Supplier<Cursor<Row>> input, ReadContext context) {
        GroupTable table = new GroupTable(keys, aggregations, context.execution(), 0);
        try (Cursor<Row> rows = input.get()) {
            table.addAll(rows);
            return table;
        } catch (RuntimeException failure) {
            table.close();
            throw failure;
        }
    }
}
