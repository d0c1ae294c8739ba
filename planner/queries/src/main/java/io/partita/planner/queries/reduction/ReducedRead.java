package io.partita.planner.queries.reduction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.Reducer;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.joins.PartnerKeys;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.PageWork;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.Remainders;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.queries.reduction.PagePlan.Computing;
import io.partita.planner.queries.reduction.PagePlan.Keeping;
import io.partita.planner.queries.reduction.PagePlan.RowStep;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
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
public final class ReducedRead implements PageWork {
    /**
     * Stands before and after the rest of a page whose first items have made a large result already. The cursor finishes
     * that rest when it gets there, because expressions can make rows a thousand times as large as their items.
     */
    private static final Item PUT_OFF = Item.of(Map.of("", AttributeValue.nullValue()));

    private final TableAccess access;
    private final PagePlan plan;
    /** The nodes whose rows are counted by the last counts of a result. */
    private final List<RowNode> nodes;

    private final ReadContext context;
    private final AtomicLongArray counts;
    /** Null once the store has declined, which it would mostly do again. */
    private volatile @Nullable Reducer reducer;

    private ReducedRead(TableAccess access, PagePlan plan, List<RowNode> nodes, ReadContext context) {
        this.access = access;
        this.plan = plan;
        this.nodes = nodes;
        this.context = context;
        this.counts = new AtomicLongArray(plan.steps().size() + 1);
    }

    /** The read of a summary of all rows of a node, or null if the node needs more than a page at a time. */
    public static @Nullable ReducedRead of(RowNode node, PagePlan.Summary summary, ReadContext context) {
        RowNode below = node;
        for (RowNode input = inputOfStep(below); input != null; input = inputOfStep(below)) {
            below = input;
        }
        boolean keepsOrder = summary instanceof PagePlan.AllRows || summary instanceof PagePlan.DistinctRows;
        if (!(below instanceof RowNode.Access leaf) || !TableReader.takesWork(leaf.access(), context, keepsOrder)) {
            return null;
        }
        List<RowNode> nodes = new ArrayList<>();
        List<RowStep> steps = new ArrayList<>();
        for (RowNode each = node; !(each instanceof RowNode.Access); each = inputOfStep(each)) {
            nodes.add(0, each);
            steps.add(0, step(each));
        }
        nodes.add(0, leaf);
        Scalar remainder = Remainders.of(leaf.access(), context.arguments());
        if (remainder != null) {
            steps.add(0, new Keeping(remainder));
        }
        PagePlan plan = new PagePlan(steps, summary);
        return plan.width() <= ItemShape.MAX_NAMES && plan.scalars().stream().allMatch(PortableFunctions::isPortable)
                ? new ReducedRead(leaf.access(), plan, nodes, context)
                : null;
    }

    /** The input of a node that works on one row at a time, or null for any other node. */
    private static @Nullable RowNode inputOfStep(RowNode node) {
        if (node instanceof RowNode.Compute compute) {
            return compute.input();
        } else if (node instanceof RowNode.Project project) {
            return project.input();
        }
        return node instanceof RowNode.Qualify qualify ? qualify.input() : null;
    }

    private static RowStep step(RowNode node) {
        if (node instanceof RowNode.Compute compute) {
            return new Computing(compute.outputs());
        } else if (node instanceof RowNode.Project project) {
            return new Computing(project.outputs());
        }
        return new Keeping(((RowNode.Qualify) node).predicate());
    }

    /** This read of all rows, which may leave out those that have no partner in a join. */
    public ReducedRead among(@Nullable PartnerKeys partners) {
        return partners == null
                ? this
                : new ReducedRead(access, new PagePlan(plan.steps(), new PagePlan.AllRows(partners)), nodes, context);
    }

    /** Whether it drops rows. */
    public boolean isSelective() {
        return access.filter() != null || plan.steps().stream().anyMatch(Keeping.class::isInstance);
    }

    /**
     * The summaries of all pages, one after the other.
     *
     * @param steps learns how many rows each node has made when the cursor is closed; or null
     */
    public Cursor<Row> open(Demand demand, @Nullable StepRows steps) {
        reducer = offered();
        Cursor<Item> items = TableReader.open(access, context, demand, this);
        boolean areTuples = plan.width() >= 0;
        return new Cursor<>() {
            private Iterator<Item> finished = Collections.emptyIterator();

            private @Nullable Item nextItem() {
                return finished.hasNext() ? finished.next() : items.next();
            }

            @Override
            @SuppressWarnings("ReferenceEquality")
            public @Nullable Row next() {
                Item item = nextItem();
                for (; item == PUT_OFF; item = nextItem()) {
                    finished = finish(Stream.generate(this::nextItem)
                                    .takeWhile(each -> each != PUT_OFF)
                                    .toList())
                            .iterator();
                }
                return item == null ? null : areTuples ? new Tuple(((ShapedItem) item).values()) : new ItemRow(item);
            }

            @Override
            public boolean isReady() {
                return finished.hasNext() || items.isReady();
            }

            @Override
            public void close() {
                items.close();
                for (int i = 0; steps != null && i < nodes.size(); i++) {
                    steps.of(nodes.get(i)).add(counts.getAndSet(counts.length() - nodes.size() + i, 0));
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
                plan,
                arguments.values(),
                arguments.now(),
                context.execution().timeZone(),
                InstantSource.fixed(arguments.now()));
        try {
            return store.isEmbedded() || offer.encoded().length <= Reducer.MAX_BYTES ? offer : null;
        } catch (StoreException cannotTravel) {
            return null;
        }
    }

    @Override
    public @Nullable Reducer reducer() {
        return reducer;
    }

    @Override
    public boolean makesGroups() {
        return plan.summary() instanceof PagePlan.GroupStates groups
                && !groups.keys().isEmpty();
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
                reducer = null;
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
            result.rows().forEach(row -> rows.add(row.select(shape)));
        }
    }
}
