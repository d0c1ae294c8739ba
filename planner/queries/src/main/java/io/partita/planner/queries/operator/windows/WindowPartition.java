package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The rows of one partition in their order. Rows that the order does not tell apart are peers. */
final class WindowPartition {
    private final List<SortTerm> order;
    private final Arguments arguments;
    private final CancellationCheck cancellationCheck;
    private final int width;
    private final int size;
    private final IntFunction<Row> rows;

    /** The rows with which a group of peers begins. */
    private final RowMarks groupStarts = new RowMarks();

    /** @param rows in their order, each with the values that it is sorted by after its own columns */
    WindowPartition(
            IntFunction<Row> rows,
            int size,
            RowNode.Window window,
            Arguments arguments,
            CancellationCheck cancellationCheck) {
        this.order = window.order();
        this.arguments = arguments;
        this.cancellationCheck = cancellationCheck;
        this.width = window.width();
        this.size = size;
        this.rows = rows;
        RowOrder comparator = new RowOrder(order);
        for (int i = 0; i < size; i++) {
            cancellationCheck.step();
            groupStarts.add(i == 0
                    || (!order.isEmpty() && comparator.compare(row(i - 1).values(), row(i).values(), width) != 0));
        }
    }

    int size() {
        return size;
    }

    Arguments arguments() {
        return arguments;
    }

    CancellationCheck cancellationCheck() {
        return cancellationCheck;
    }

    List<SortTerm> order() {
        return order;
    }

    Tuple row(int row) {
        return (Tuple) rows.apply(row);
    }

    /** The value of a term of the order; null for NULL and MISSING. */
    @Nullable
    AttributeValue key(int row, int term) {
        return row(row).value(width + term);
    }

    /** The number of the peers that the row is among, from 0. */
    int group(int row) {
        return groupStarts.before(row + 1) - 1;
    }

    int groups() {
        return groupStarts.count();
    }

    /** The first row of a group. */
    int groupStart(int group) {
        return groupStarts.rowOf(group);
    }

    /** The row behind the last of a group. */
    int groupEnd(int group) {
        return groupStarts.rowOf(group + 1);
    }
}
