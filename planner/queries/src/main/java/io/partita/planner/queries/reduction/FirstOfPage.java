package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.RowBatch;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The first rows of a page in an order, and those that the statement needs to notice mixed types across its pages. For one thread. */
final class FirstOfPage {
    private final PagePlan.FirstRows wanted;
    private final Arguments arguments;
    private final RowOrder order;
    private final RowSorter sorter;
    private final List<Row> firstOfKinds = new ArrayList<>();

    FirstOfPage(PagePlan.FirstRows wanted, Arguments arguments, MemoryBound memory) {
        this.wanted = wanted;
        this.arguments = arguments;
        this.order = new RowOrder(wanted.terms());
        this.sorter = new RowSorter(order, wanted.count(), memory);
    }

    void add(Row row) {
        int kinds = order.firstOfKinds();
        sorter.add(order.keys(row, arguments), row);
        if (order.firstOfKinds() > kinds) {
            firstOfKinds.add(row);
        }
    }

    /** What takes batches. It decodes only the rows that may be wanted, or may have a new kind of value. */
    Consumer<RowBatch> overBatches(BatchScalars scalars) {
        FirstCandidates candidates = new FirstCandidates(wanted, scalars);
        return batch -> {
            RowBatch rest = candidates.among(batch, sorter.lastWanted());
            for (int row = 0; row < rest.size(); row++) {
                add(scalars.row(rest, row));
            }
        };
    }

    /** A further row follows the first ones only if it has a kind of value that they lack. */
    void forEach(Consumer<Row> action) {
        RowOrder shown = new RowOrder(wanted.terms());
        for (Row row = sorter.next(); row != null; row = sorter.next()) {
            shown.keys(row, arguments);
            action.accept(row);
        }
        for (Row row : firstOfKinds) {
            int kinds = shown.firstOfKinds();
            shown.keys(row, arguments);
            if (shown.firstOfKinds() > kinds) {
                action.accept(row);
            }
        }
    }
}
