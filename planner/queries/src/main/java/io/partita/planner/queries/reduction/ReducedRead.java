package io.partita.planner.queries.reduction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.reduction.Reduction;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.grouping.PageGroups;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.PageWork;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.Remainders;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.queries.reduction.PagePlan.Keeping;
import io.partita.planner.queries.reduction.PagePlan.RowStep;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.SessionOptions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table access with the nodes above it that a {@link PagePlan} can compute. To be opened once. */
final class ReducedRead implements PageWork {
    /**
     * Stands before and after the rest of a page whose first items have made a large result already. The cursor finishes
     * that rest when it gets there, because expressions can make rows a thousand times as large as their items.
     */
    private static final Item PUT_OFF = Item.of(Map.of("", AttributeValue.nullValue()));

    private final TableAccess access;
    private final PagePlan plan;
    /** The nodes whose rows are counted by the counts of a result. */
    private final List<RowNode> nodes;

    private final ReadContext context;
    private final AtomicLongArray counts;

    /** The count of the access, which a remainder precedes. */
    private final int firstCount;
    /** Null once the store has declined a whole page, which it would mostly do again. */
    private volatile @Nullable Reducer reducer;

    ReducedRead(PageSteps chain, List<RowStep> steps, PagePlan.Summary summary, ReadContext context) {
        this.access = chain.leaf().access();
        Stream<RowStep> remainder =
                Stream.ofNullable(Remainders.of(access, context.arguments())).map(Keeping::new);
        this.plan = new PagePlan(Stream.concat(remainder, steps.stream()).toList(), summary);
        this.nodes =
                Stream.concat(Stream.of(chain.leaf()), chain.nodes().stream()).toList();
        this.context = context;
        this.firstCount = plan.steps().size() - steps.size();
        this.counts = new AtomicLongArray(plan.steps().size() + 1);
    }

    /** Whether it can read a summary of the rows of some steps. */
    static boolean suits(PageSteps chain, PagePlan.Summary summary, ReadContext context) {
        boolean keepsOrder = summary instanceof PagePlan.AllRows || summary instanceof PagePlan.DistinctRows;
        if (!TableReader.takesWork(chain.leaf().access(), context, keepsOrder) || !chain.arePortable()) {
            return false;
        }
        PagePlan ends = new ReducedRead(chain, List.of(), summary, context).plan;
        return ends.width() <= ItemShape.MAX_NAMES && ends.scalars().stream().allMatch(PortableFunctions::isPortable);
    }

    /**
     * The summaries of all pages, one after the other.
     *
     * @param steps learns how many rows each node has made when the cursor is closed; or null
     * @param release runs then too
     */
    Cursor<Row> open(Demand demand, @Nullable StepRows steps, Runnable release) {
        reducer = offered();
        Cursor<Item> items = TableReader.open(access, context, demand, this);
        boolean areTuples = plan.width() >= 0;
        CancellationCheck cancellationCheck = new CancellationCheck(context.execution());
        return new Cursor<>() {
            private Iterator<Item> finished = Collections.emptyIterator();

            private @Nullable Item nextItem() {
                return finished.hasNext() ? finished.next() : items.next();
            }

            @Override
            @SuppressWarnings("ReferenceEquality")
            public @Nullable Row next() {
                // A join can make very many rows of one page.
                cancellationCheck.step();
                Item item = nextItem();
                for (; item == PUT_OFF; item = nextItem()) {
                    finished = finish(Stream.generate(this::nextItem)
                                    .takeWhile(each -> each != PUT_OFF)
                                    .toList())
                            .iterator();
                }
                return item == null
                        ? null
                        : areTuples && item instanceof ShapedItem tuple ? new Tuple(tuple.values()) : new ItemRow(item);
            }

            @Override
            public boolean isReady() {
                return finished.hasNext() || items.isReady();
            }

            @Override
            public void close() {
                items.close();
                release.run();
                for (int i = 0; steps != null && i < nodes.size(); i++) {
                    steps.of(nodes.get(i)).add(counts.getAndSet(firstCount + i, 0));
                }
            }
        };
    }

    private @Nullable Reducer offered() {
        SessionOptions options = context.execution().options();
        Capabilities store = context.store().capabilities();
        if (!options.pushesDown() || !store.reductions()) {
            return null;
        }
        Arguments arguments = context.arguments();
        PlanReducer offer = new PlanReducer(
                plan.with(PortableFunctions::forEngine),
                arguments.values(),
                arguments.now(),
                context.execution().timeZone(),
                InstantSource.fixed(arguments.now()));
        return store.hasItemsInProcess() || new Reduction(offer, 1).text() != null ? offer : null;
    }

    @Override
    public @Nullable Reducer reducer() {
        return reducer;
    }

    @Override
    public List<Item> finish(List<Item> page) {
        List<Item> rows = new ArrayList<>();
        int at = 0;
        while (at < page.size()) {
            if (PageResult.beginsWith(page.get(at))) {
                PageResult result = PageResult.read(page.subList(at, page.size()));
                at += 1 + result.rows().size();
                take(result, rows);
            } else {
                int from = at;
                while (at < page.size() && !PageResult.beginsWith(page.get(at))) {
                    at++;
                }
                reducer = page.stream().anyMatch(PageResult::beginsWith) ? reducer : null;
                ListIterator<Item> stored = page.subList(0, at).listIterator(from);
                take(reduceHere(stored), rows);
                if (stored.hasNext()) {
                    rows.add(PUT_OFF);
                    rows.addAll(page.subList(stored.nextIndex(), page.size()));
                    rows.add(PUT_OFF);
                    break;
                }
            }
        }
        return rows;
    }

    private PageResult reduceHere(Iterator<Item> items) {
        return new PageRun(plan, context.arguments()).run(items, () -> {
            context.execution().checkRunning();
            return true;
        });
    }

    /** Also decodes what has come through a network, while the statement works on other pages. */
    private void take(PageResult result, List<Item> rows) {
        for (int i = 0; i < counts.length(); i++) {
            counts.addAndGet(i, result.counts().get(i));
        }
        if (plan.width() < 0) {
            rows.addAll(result.rows());
        } else {
            ItemShape shape = PageResult.shape(plan.width());
            result.rows()
                    .forEach(row -> rows.add(
                            plan.summary() instanceof PagePlan.GroupStates states && PageGroups.standsFor(row)
                                    ? PageSummary.groups(row, states, context.arguments())
                                    : row.select(shape)));
        }
    }
}
