package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.sample.StarColumns;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.subqueries.ExecutedSubqueries;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Opens a tree of row nodes: how much is asked of each goes down, and rows come up. */
public final class RowOpener {
    private final SqlCatalog catalog;
    private final ReadContext context;
    private final List<ColumnDescription> columns;
    private final OperatorOpener items;
    private final @Nullable StepRows steps;

    private RowOpener(
            SqlCatalog catalog,
            ReadContext context,
            List<ColumnDescription> columns,
            @Nullable StepRows steps,
            @Nullable ExecutedSubqueries subqueries) {
        this.catalog = catalog;
        this.context = context;
        this.columns = columns;
        this.steps = steps;
        this.items = new OperatorOpener(catalog, context, steps, subqueries);
    }

    /** Opens at least the demanded rows of a plan. The caller has applied the scan policy. */
    public static RowCursor open(
            Plan.Reading plan, SqlCatalog catalog, ReadContext context, @Nullable StepRows steps, Demand demand) {
        RowCursor rows =
                new RowOpener(catalog, context, plan.revealed().columns(), steps, null).rows(plan.root(), demand);
        return plan.hasOtherAttributes() ? new StarRows(rows, plan.columns(), context.execution()) : rows;
    }

    private RowCursor rows(RowNode node, Demand demand) {
        if (node instanceof RowNode.Project project) {
            return projected(items.open(project.input(), demand), project.outputs());
        } else if (node instanceof RowNode.AllAttributes all) {
            return attributes(all, demand);
        } else if (node instanceof RowNode.Limit limit) {
            Bounds bounds = Bounds.of(limit, context.arguments());
            return bounds.kept() == 0
                    ? new ListedRows(columns, List.of())
                    : new LimitedRows(rows(limit.input(), bounds.below(demand)), bounds.skipped(), bounds.kept());
        } else if (node instanceof RowNode.Count count) {
            long found = items.count(count.access(), demand);
            return new ListedRows(columns, List.of(List.of(AttributeValue.of(found))));
        } else if (node instanceof RowNode.WithSubqueries with) {
            return withSubqueries(with, demand);
        } else if (node instanceof RowNode.Constants constants) {
            return new ListedRows(
                    columns,
                    constants.rows().size(),
                    (row, column) -> constants.rows().get(row).get(column).evaluate(Row.EMPTY, context.arguments()));
        }
        return projected(items.open(node, demand), allColumns());
    }

    private RowCursor withSubqueries(RowNode.WithSubqueries with, Demand demand) {
        ExecutedSubqueries subqueries = new ExecutedSubqueries(
                with.subqueries(),
                context,
                (query, inside, all, needed) -> new OperatorOpener(catalog, inside, steps, all).open(query, needed));
        try {
            RowOpener around = new RowOpener(catalog, subqueries.around(), columns, steps, subqueries);
            return new RowsWithSubqueries(subqueries, around.rows(with.input(), demand));
        } catch (RuntimeException failure) {
            subqueries.close();
            throw failure;
        }
    }

    private RowCursor projected(Cursor<Row> input, List<Scalar> outputs) {
        return new ProjectedRows(input, outputs, context.arguments(), columns);
    }

    private List<Scalar> allColumns() {
        return IntStream.range(0, columns.size())
                .<Scalar>mapToObj(Scalar.Column::new)
                .toList();
    }

    private RowCursor attributes(RowNode.AllAttributes node, Demand demand) {
        Cursor<Row> input = items.open(node.input(), demand);
        try {
            return new AttributeRows(
                    input.map(row -> ((ItemRow) row).item()),
                    node.table(),
                    StarColumns.of(node.table(), catalog.samples()),
                    context.execution());
        } catch (RuntimeException failure) {
            input.close();
            throw failure;
        }
    }
}
