package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueSource;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Runs a {@link PagePlan} on rows or on batches, with the same result. It takes items until they end or its result is large. */
final class PageRun {

    private static final int ITEMS_BETWEEN_CHECKS = 64;

    private final PagePlan plan;
    private final Arguments arguments;
    private final PageSummary summary;
    private final long[] counts;

    /** For one run, by one thread. */
    PageRun(PagePlan plan, Arguments arguments) {
        this.plan = plan;
        this.arguments = arguments;
        this.summary = new PageSummary(plan);
        this.counts = new long[plan.steps().size() + 1];
    }

    /** @param mayGoOn is asked now and then */
    PageResult run(Iterator<Item> items, BooleanSupplier mayGoOn) {
        Consumer<Row> steps = overRows(0);
        for (long taken = 1; items.hasNext(); taken++) {
            steps.accept(new ItemRow(items.next()));
            if (summary.isFull() || (taken % ITEMS_BETWEEN_CHECKS == 0 && !mayGoOn.getAsBoolean())) {
                break;
            }
        }
        return summary.result(counts);
    }

    /** It may fail where rows would not, and with another error. */
    PageResult run(BatchPage page, BooleanSupplier mayGoOn) {
        Consumer<RowBatch> steps = overBatches(0, BatchScalars.ofItems(page, arguments));
        for (RowBatch batch = page.next(); batch != null; batch = page.next()) {
            steps.accept(batch);
            if ((summary.isFull() && page.mayEnd()) || !mayGoOn.getAsBoolean()) {
                break;
            }
        }
        return summary.result(counts);
    }

    /** The steps from one on, and the summary. */
    private Consumer<Row> overRows(int number) {
        Consumer<Row> step = number == plan.steps().size()
                ? summary.overRows(arguments)
                : overRows(plan.steps().get(number), overRows(number + 1));
        return row -> {
            counts[number]++;
            step.accept(row);
        };
    }

    private Consumer<Row> overRows(PagePlan.RowStep step, Consumer<Row> next) {
        if (step instanceof PagePlan.Computing computing) {
            Columns columns = new Columns(computing.outputs(), arguments);
            return row -> next.accept(columns.of(row));
        } else if (step instanceof PagePlan.Joining joining) {
            return joining.table().overRows(arguments, next);
        } else if (step instanceof PagePlan.Among among) {
            Columns keys = new Columns(among.keys(), arguments);
            return where(row -> among.table().has(keys.of(row)), next);
        }
        Scalar predicate = ((PagePlan.Keeping) step).predicate();
        return where(row -> predicate.isTrue(row, arguments), next);
    }

    private static Consumer<Row> where(Predicate<Row> test, Consumer<Row> next) {
        return row -> {
            if (test.test(row)) {
                next.accept(row);
            }
        };
    }

    private Consumer<RowBatch> overBatches(int number, BatchScalars scalars) {
        Consumer<RowBatch> step;
        if (number == plan.steps().size()) {
            step = summary.overBatches(scalars);
        } else {
            PagePlan.RowStep own = plan.steps().get(number);
            step = overBatches(
                    own, scalars, overBatches(number + 1, own.width() < 0 ? scalars : scalars.ofTuples(own.width())));
        }
        return batch -> {
            counts[number] += batch.size();
            if (batch.size() > 0) {
                step.accept(batch);
            }
        };
    }

    private static Consumer<RowBatch> overBatches(
            PagePlan.RowStep step, BatchScalars scalars, Consumer<RowBatch> next) {
        if (step instanceof PagePlan.Computing computing) {
            List<Function<RowBatch, ValueSource>> outputs = computing.outputs().stream()
                    .map(output -> output(output, scalars))
                    .toList();
            return batch -> next.accept(RowBatch.of(
                    batch.size(),
                    outputs.stream().map(output -> output.apply(batch)).toList()));
        } else if (step instanceof PagePlan.Joining joining) {
            return joining.table().overBatches(scalars, next);
        } else if (step instanceof PagePlan.Among among) {
            UnaryOperator<RowBatch> filter = among.table().filter(among.keys(), scalars);
            return batch -> next.accept(filter.apply(batch));
        }
        List<VectorExpression> conjuncts = scalars.conjuncts(((PagePlan.Keeping) step).predicate());
        return batch -> next.accept(batch.where(conjuncts));
    }

    /** A column is read only for the rows that later steps keep. Anything else is computed at once, because it may fail. */
    private static Function<RowBatch, ValueSource> output(Scalar output, BatchScalars scalars) {
        int column = scalars.columnOf(output);
        return column >= 0 ? batch -> batch.source(column) : scalars.of(output)::of;
    }
}
