package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.grouping.DistinctKeys;
import io.partita.planner.queries.operator.grouping.Grouping;
import io.partita.planner.queries.operator.grouping.MergedGroups;
import io.partita.planner.queries.operator.grouping.PartialGroups;
import io.partita.planner.queries.operator.grouping.RowCount;
import io.partita.planner.queries.operator.joins.HashJoin;
import io.partita.planner.queries.operator.joins.LookupJoin;
import io.partita.planner.queries.operator.sets.DistinctTuples;
import io.partita.planner.queries.operator.sets.MergedTuples;
import io.partita.planner.queries.operator.sets.SetOperations;
import io.partita.planner.queries.operator.subqueries.ExecutedSubqueries;
import io.partita.planner.queries.operator.subqueries.RecursiveTuples;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.ListedTuples;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.operator.tuples.RunByRun;
import io.partita.planner.queries.operator.tuples.UnnestedTuples;
import io.partita.planner.queries.operator.windows.GrowingWindow;
import io.partita.planner.queries.operator.windows.WindowedTuples;
import io.partita.planner.queries.read.RankedItem;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.UnpackedRows;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.QualifiedCursor;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.queries.reduction.EarlyGroups;
import io.partita.planner.queries.reduction.PagePlan;
import io.partita.planner.queries.reduction.ReducedReads;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.queries.spill.SortedRuns;
import io.partita.planner.queries.stream.ChangeTuples;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the nodes below the columns of a result, whose rows are items or tuples. Whatever is opened is closed by what is
 * opened over it, also if that fails.
 */
final class OperatorOpener {
    private static final IdentityHashMap<RowNode.Catalog, Set<AttributeValue>> NO_JOIN_KEYS = new IdentityHashMap<>();

    private final ReadContext context;
    private final @Nullable StepRows steps;
    private final SqlCatalog catalog;
    private final ReducedReads reduced;
    private final @Nullable ExecutedSubqueries subqueries;

    /** The keys that the joins above need of views of the catalog. */
    private IdentityHashMap<RowNode.Catalog, Set<AttributeValue>> joinKeys = NO_JOIN_KEYS;

    /**
     * Opens nodes.
     *
     * @param steps counts what each node yields, or null if nobody asks
     * @param subqueries of the statement; null if it has none
     */
    OperatorOpener(
            SqlCatalog catalog,
            ReadContext context,
            @Nullable StepRows steps,
            @Nullable ExecutedSubqueries subqueries) {
        this.catalog = catalog;
        this.context = context;
        this.steps = steps;
        this.reduced = new ReducedReads(context, steps, this::open, join -> CatalogJoin.of(join) != null);
        this.subqueries = subqueries;
    }

    Cursor<Row> open(RowNode node, Demand demand) {
        Cursor<Row> rows = reduced.open(node, new PagePlan.AllRows(), demand);
        return rows == null ? reduced.otherwise(() -> counted(node, items(node, demand))) : rows;
    }

    private Cursor<Row> counted(RowNode node, Cursor<Row> rows) {
        return steps == null ? rows : new CountedRows(rows, steps.of(node));
    }

    /** The rows of a node. Those may be left out that a summary of their page would drop. */
    private Cursor<Row> summarized(RowNode node, PagePlan.Summary summary, Demand demand) {
        Cursor<Row> rows = reduced.open(node, summary, demand);
        return rows == null ? open(node, demand) : rows;
    }

    /** A scan whose conditions the store cannot evaluate is counted by a reducer, where the store runs one. */
    long count(TableAccess access, Demand demand) {
        boolean isReport = access.path() instanceof AccessPath.SegmentedScan
                && access.remainder() != null
                && context.store().capabilities().reductions()
                && context.options().pushesDown();
        AggregateCall call = new AggregateCall(AggregateFunction.COUNT, List.of(), false, null, List.of());
        try (Cursor<Row> counts = isReport
                ? reduced.open(
                        new RowNode.Access(access),
                        new PagePlan.GroupStates(List.of(), List.of(call)),
                        demand.ofAllItems())
                : null) {
            if (counts == null) {
                return TableReader.count(access, context, demand);
            }
            Cursor<Row> merged = MergedGroups.states(counts, context);
            long count = 0;
            for (Row row = merged.next(); row != null; row = merged.next()) {
                count += ((NumberValue) Objects.requireNonNull(((Tuple) row).value(0)))
                        .value()
                        .longValueExact();
            }
            return count;
        }
    }

    private Cursor<Row> grouped(RowNode.Aggregate node, Demand all) {
        if (node.input() instanceof RowNode.Access access && RowCount.isAll(node)) {
            AttributeValue[] counts = new AttributeValue[node.calls().size()];
            Arrays.fill(counts, AttributeValue.of(count(access.access(), all)));
            return new ListedTuples(List.of(new Tuple(counts)));
        }
        Set<String> keys = DistinctKeys.of(node);
        if (keys != null
                && node.input() instanceof RowNode.Access access
                && TableReader.hasOneValueInEachBranch(access.access(), keys, context)) {
            return Grouping.open(
                    node,
                    () -> counted(
                            access,
                            TableReader.firstOfEachBranch(access.access(), context, all)
                                    .map(ItemRow::new)),
                    context);
        }
        Cursor<Row> merged = PartialGroups.canMerge(node.calls()) ? merged(node, all) : null;
        return merged != null ? merged : Grouping.open(node, () -> open(node.input(), all), context);
    }

    /** The groups from partial aggregates of pages, or null if the input has none. */
    private @Nullable Cursor<Row> merged(RowNode.Aggregate node, Demand all) {
        EarlyGroups early = EarlyGroups.of(node);
        // A large left side is joined where it is read, if it can be.
        if (early == null
                || (early.isLeft() && reduced.takesJoins())
                || !reduced.suitsAlone(early.large(), early.states(), all)) {
            Cursor<Row> states = reduced.open(node.input(), new PagePlan.GroupStates(node.keys(), node.calls()), all);
            return states == null ? null : MergedGroups.open(node, states, context);
        }
        RowNode.HashJoin join = early.join();
        Supplier<Cursor<Row>> large =
                () -> MergedGroups.states(reduced.openAlone(early.large(), early.states(), all), context);
        Supplier<Cursor<Row>> joined = early.isLeft()
                ? () -> HashJoin.open(join, large, () -> open(join.right(), all), context)
                : () -> HashJoin.open(join, () -> open(join.left(), all), large, context);
        return Grouping.merge(node, early.keys(), early.firstState(), counted(node.input(), joined.get()), context);
    }

    private Cursor<Row> items(RowNode node, Demand demand) {
        if (node instanceof RowNode.Access access) {
            return TableReader.open(access.access(), context, demand).map(ItemRow::new);
        } else if (node instanceof RowNode.Compute compute) {
            return open(compute.input(), demand).map(columns(compute.outputs())::of);
        } else if (node instanceof RowNode.Project project) {
            return open(project.input(), demand).map(columns(project.outputs())::of);
        } else if (node instanceof RowNode.Qualify qualify) {
            Predicate<Row> test = row -> qualify.predicate().isTrue(row, context.arguments());
            return qualify.ends()
                    ? open(qualify.input(), demand.pageByPage()).takeWhile(test)
                    : new QualifiedCursor<>(open(qualify.input(), demand.ofUnknownItems()), test);
        } else if (node instanceof RowNode.Sort sort) {
            return sorted(sort, demand);
        } else if (node instanceof RowNode.Limit limit) {
            Bounds bounds = Bounds.of(limit, context.arguments());
            return bounds.kept() == 0
                    ? Cursor.empty()
                    : new LimitedCursor(open(limit.input(), bounds.below(demand)), bounds.skipped(), bounds.kept());
        } else if (node instanceof RowNode.Constants constants) {
            return ListedTuples.of(constants.rows(), context.arguments());
        } else if (node instanceof RowNode.Changes changes) {
            context.execution().beforeEffect();
            return ChangeTuples.open(changes.source(), context, demand);
        } else if (node instanceof RowNode.Catalog view) {
            Arguments arguments = context.arguments();
            Set<AttributeValue> keys = joinKeys.get(view);
            if (keys != null) {
                return new ListedTuples(view.view().rowsWith(keys, catalog, arguments));
            }
            return new ListedTuples(view.view()
                    .rows(
                            catalog,
                            arguments,
                            view.table() == null ? null : view.table().evaluate(Row.EMPTY, arguments)));
        } else if (node instanceof RowNode.StageRows stage) {
            return new UnpackedRows(
                    context.arguments().stages().get(stage.number()).iterator());
        } else if (node instanceof RowNode.CommonUse common) {
            return Objects.requireNonNull(subqueries).commonRows().open(common.number(), demand);
        } else if (node instanceof RowNode.Recursion recursion) {
            return new RecursiveTuples(
                    recursion,
                    part -> open(part, demand.ofUnknownItems()),
                    Objects.requireNonNull(subqueries).commonRows(),
                    context.execution());
        } else if (node instanceof RowNode.Count count) {
            long items = count(count.access(), demand);
            return new ListedTuples(List.of(new Tuple(AttributeValue.of(items))));
        }
        return combined(node, demand);
    }

    private Cursor<Row> combined(RowNode node, Demand demand) {
        if (node instanceof RowNode.HashJoin join) {
            CatalogJoin ofCatalog = CatalogJoin.of(join);
            if (ofCatalog != null && !joinKeys.containsKey(ofCatalog.view())) {
                return ofCatalog.open(
                        (side, keys) -> knowing(ofCatalog.view(), keys).open(side, demand.ofAllItems()), context);
            }
            return reduced.join(join, ofLeft(join.kind(), demand), demand);
        } else if (node instanceof RowNode.LookupJoin join) {
            Demand left = ofLeft(join.kind(), join.keepsOrder() ? demand.ofAboutAsManyItems() : demand);
            return new LookupJoin(join, open(join.left(), left), batch -> found(join, batch), context, demand).opened();
        } else if (node instanceof RowNode.Unnest unnest) {
            Demand rows = unnest.outer() ? demand : demand.ofUnknownItems();
            return new UnnestedTuples(open(unnest.input(), rows), unnest, context.arguments(), context.execution());
        } else if (node instanceof RowNode.Aggregate aggregate) {
            return aggregate.runs().isEmpty()
                    ? grouped(aggregate, demand.ofAllItems())
                    : new RunByRun(
                            open(aggregate.input(), demand.ofUnknownItems()),
                            columns(aggregate.runs()),
                            run -> Grouping.open(aggregate, () -> run, context));
        } else if (node instanceof RowNode.Window window) {
            return windowed(window, demand);
        } else if (node instanceof RowNode.SetOperation operation) {
            return SetOperations.open(operation, inputs(operation, demand), context.execution());
        } else if (node instanceof RowNode.Merge merge) {
            List<Supplier<Cursor<Row>>> inputs = new ArrayList<>();
            merge.inputs().forEach(input -> inputs.add(() -> open(input, demand)));
            return MergedTuples.open(merge, inputs, context.arguments());
        } else if (node instanceof RowNode.OnlyIf onlyIf) {
            return ParameterConditions.of(onlyIf, context.arguments()) ? open(onlyIf.input(), demand) : Cursor.empty();
        } else if (node instanceof RowNode.Held held) {
            return Objects.requireNonNull(subqueries)
                    .heldTables()
                    .open(held, () -> open(held.input(), Demand.ALL), context);
        } else if (node instanceof RowNode.Distinct distinct) {
            return DistinctTuples.inOrder(
                    summarized(distinct.input(), new PagePlan.DistinctRows(), demand.ofUnknownItems()),
                    context.execution());
        }
        throw new IllegalArgumentException("no items come of " + node);
    }

    private OperatorOpener knowing(RowNode.Catalog view, @Nullable Set<AttributeValue> keys) {
        if (keys == null) {
            return this;
        }
        OperatorOpener narrower = new OperatorOpener(catalog, context, steps, subqueries);
        narrower.joinKeys = new IdentityHashMap<>(joinKeys);
        narrower.joinKeys.put(view, keys);
        return narrower;
    }

    private Cursor<Row> windowed(RowNode.Window window, Demand demand) {
        if (!window.isPresorted()) {
            return WindowedTuples.open(window, open(window.input(), demand.ofAllItems()), context);
        }
        boolean grows = window.calls().stream().allMatch(WindowCall::needsAtMostNextRow);
        return new RunByRun(
                open(window.input(), demand.ofUnknownItems()),
                columns(window.partition()),
                run -> grows ? new GrowingWindow(window, run, context) : WindowedTuples.open(window, run, context));
    }

    /** What a lookup join finds by the keys of a batch. */
    private Cursor<Row> found(RowNode.LookupJoin join, ReadContext batch) {
        return new OperatorOpener(catalog, batch, steps, subqueries).open(join.right(), Demand.ALL);
    }

    private List<Supplier<Cursor<Row>>> inputs(RowNode.SetOperation operation, Demand demand) {
        boolean isChain = operation.kind() == SetKind.UNION;
        List<Supplier<Cursor<Row>>> inputs = new ArrayList<>();
        for (RowNode input : operation.inputs()) {
            boolean streams = isChain || inputs.isEmpty();
            Demand rows = isChain && operation.all() ? demand : streams ? demand.ofUnknownItems() : demand.ofAllItems();
            inputs.add(() -> open(input, rows));
        }
        return inputs;
    }

    /** A join that keeps its left rows makes a row of each at least. */
    private static Demand ofLeft(JoinKind kind, Demand demand) {
        return kind == JoinKind.LEFT || kind == JoinKind.FULL ? demand : demand.ofUnknownItems();
    }

    private Columns columns(List<Scalar> scalars) {
        return new Columns(scalars, context.arguments());
    }

    private Cursor<Row> sorted(RowNode.Sort sort, Demand demand) {
        long kept = Bounds.value(sort.limit(), "LIMIT", Long.MAX_VALUE, context.arguments());
        if (kept == 0) {
            return Cursor.empty();
        }
        Demand bounded = sort.limit() == null ? demand : demand.atMost(kept);
        MemoryBound memory = MemoryBound.spilling(
                context.execution(), "to sort them", "add a LIMIT, or order by a key so that nothing need be sorted");
        if (sort.presorted() > 0) {
            return new SortedRuns(
                    sort, open(sort.input(), bounded.ofAboutAsManyItems()), kept, context.arguments(), memory);
        }
        RowOrder order = new RowOrder(sort.terms());
        PagePlan.Summary first = kept <= PagePlan.FirstRows.MAX_COUNT
                ? new PagePlan.FirstRows(sort.terms(), (int) kept)
                : new PagePlan.AllRows();
        try (Cursor<Row> input = summarized(sort.input(), first, bounded.ofAllItems())) {

            return new RowSorter(order, kept, memory)
                    .addAll(input, row -> RankedItem.ranked(row, order.keys(row, context.arguments())));
        }
    }
}
