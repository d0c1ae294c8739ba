package io.partita.planner.queries.reduction;

import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.joins.HashJoin;
import io.partita.planner.queries.operator.joins.JoinTable;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.values.row.Row;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens nodes as reads that reduce their pages. Where the items are in this process, such a read also takes the hash joins above its table, whose
 * right rows it reads first. For one thread.
 */
public final class ReducedReads {

    /** One item may make so many rows, because a page cannot end within them. */
    private static final int MOST_PAIRS = 4_096;

    private final ReadContext context;
    private final @Nullable StepRows steps;
    private final BiFunction<RowNode, Demand, Cursor<Row>> opener;
    private final Predicate<RowNode.HashJoin> isSpecial;

    /** The right rows of joins that have turned out too many for such a read. */
    private final IdentityHashMap<RowNode.HashJoin, JoinTable> begun = new IdentityHashMap<>(2);

    /** By the nodes whose rows the joins narrow that are being opened. */
    private final IdentityHashMap<RowNode, PagePlan.Among> partners = new IdentityHashMap<>(2);

    /**
     * @param opener opens the right sides of joins
     * @param isSpecial tests whether the caller has its own way for a join
     */
    public ReducedReads(
            ReadContext context,
            @Nullable StepRows steps,
            BiFunction<RowNode, Demand, Cursor<Row>> opener,
            Predicate<RowNode.HashJoin> isSpecial) {
        this.isSpecial = isSpecial;
        this.context = context;
        this.steps = steps;
        this.opener = opener;
    }

    /** Whether joins may be part of a read. */
    public boolean takesJoins() {
        return context.store().capabilities().hasItemsInProcess()
                && context.options().pushesDown();
    }

    /**
     * The summaries of all pages of a node, one after the other; or null if the node needs more than a page at a time, or reducing does not pay. The
     * caller then opens the node in the usual way, and its hash joins by {@link #join}.
     */
    public @Nullable Cursor<Row> open(RowNode node, PagePlan.Summary summary, Demand demand) {
        PageSteps chain = chain(node, summary, demand, this::takes);
        if (chain == null) {
            return null;
        }
        IdentityHashMap<RowNode.HashJoin, JoinTable> tables = new IdentityHashMap<>(2);
        Runnable release = () -> tables.values().forEach(JoinTable::close);
        try {
            if (readTables(chain, tables, demand) > MOST_PAIRS) {
                begun.putAll(tables);
                return null;
            } else if (tables.values().stream().anyMatch(JoinTable::isBarren)) {
                release.run();
                return Cursor.empty();
            }
            List<PagePlan.RowStep> all = Stream.concat(
                            chain.steps(tables).stream(), Stream.ofNullable(partners.get(node)))
                    .toList();
            return new ReducedRead(chain, all, summary, context).open(demand, steps, release);
        } catch (RuntimeException failure) {
            release.run();
            throw failure;
        }
    }

    /** Whether a node can be read without a join. */
    public boolean suitsAlone(RowNode node, PagePlan.Summary summary, Demand demand) {
        return chain(node, summary, demand, join -> false) != null;
    }

    /** Opens such a node. */
    public Cursor<Row> openAlone(RowNode node, PagePlan.Summary summary, Demand demand) {
        return Objects.requireNonNull(open(node, summary, demand));
    }

    private @Nullable PageSteps chain(
            RowNode node, PagePlan.Summary summary, Demand demand, Predicate<RowNode.HashJoin> joins) {
        PageSteps chain = demand.isAll() ? PageSteps.of(node, joins) : null;
        return chain != null && pays(chain, summary, demand) && ReducedRead.suits(chain, summary, context)
                ? chain
                : null;
    }

    private boolean takes(RowNode.HashJoin join) {
        return takesJoins()
                && JoinTable.suits(join)
                && !join.narrowsRight()
                && !begun.containsKey(join)
                && !isSpecial.test(join);
    }

    private static boolean pays(PageSteps chain, PagePlan.Summary summary, Demand demand) {
        TableAccess access = chain.leaf().access();
        return !(summary instanceof PagePlan.AllRows)
                || demand.waitsForEnd()
                || access.filter() != null
                || access.remainder() != null
                || chain.nodes().stream()
                        .anyMatch(node -> node instanceof RowNode.Qualify || node instanceof RowNode.HashJoin);
    }

    /** Reads the tables from the highest join down, as far as they are of use, and returns how many rows an item may make. */
    private long readTables(PageSteps chain, Map<RowNode.HashJoin, JoinTable> tables, Demand demand) {
        long pairs = 1;
        for (int i = chain.nodes().size() - 1; i >= 0 && pairs <= MOST_PAIRS; i--) {
            if (chain.nodes().get(i) instanceof RowNode.HashJoin join) {
                JoinTable table = JoinTable.read(join, opener.apply(join.right(), demand.ofAllItems()), context);
                tables.put(join, table);
                if (table.isBarren()) {
                    return 0;
                }
                pairs *= table.mostPartners();
            }
        }
        return pairs;
    }

    /** Opens an ordinary hash join. The side that is read first may narrow the scan of the other one. */
    @SuppressWarnings("ArgumentSelectionDefectChecker") // It turns the sides on purpose.
    public Cursor<Row> join(RowNode.HashJoin join, Demand ofLeft, Demand demand) {
        Supplier<Cursor<Row>> left = () -> opener.apply(join.left(), ofLeft);
        Supplier<Cursor<Row>> right = () -> opener.apply(join.right(), demand.ofAllItems());
        boolean mayNarrow = takesJoins() && demand.isAll();
        if (mayNarrow && join.narrowsRight()) {
            // All left rows stay, also those with NULL in their key.
            List<JoinKey> keys = join.keys().stream()
                    .map(key -> new JoinKey(key.right(), key.left(), true))
                    .toList();
            RowNode.HashJoin turned = new RowNode.HashJoin(
                    JoinKind.SEMI, join.right(), join.left(), join.rightWidth(), join.leftWidth(), keys, null);
            try (JoinTable table = JoinTable.read(turned, left.get(), context)) {
                return narrowing(table, () -> HashJoin.open(join, table::drain, right, context));
            }
        }
        JoinTable table = begun.remove(join);
        if (table == null && mayNarrow && hasGroupsToItsLeft(join)) {
            table = JoinTable.read(join, right.get(), context);
        }
        try (JoinTable held = table) {
            return held == null
                    ? HashJoin.open(join, left, right, context)
                    : narrowing(held, () -> HashJoin.open(join, left, held::drain, context));
        }
    }

    private static @Nullable JoinedRows leftRows(RowNode.HashJoin join) {
        return join.kind() == JoinKind.INNER || join.kind() == JoinKind.SEMI
                ? JoinedRows.of(
                        join.left(), join.keys().stream().map(JoinKey::left).toList())
                : null;
    }

    private static boolean hasGroupsToItsLeft(RowNode.HashJoin join) {
        JoinedRows rows = leftRows(join);
        return rows != null && rows.isGrouped();
    }

    /** Opens something during which the scan of the left side of a table's join keeps only rows with partners. */
    private Cursor<Row> narrowing(JoinTable table, Supplier<Cursor<Row>> opening) {
        JoinedRows rows = table.isWhole() ? leftRows(table.join()) : null;
        if (rows == null) {
            return opening.get();
        }
        partners.put(rows.input(), new PagePlan.Among(rows.keys(), table));
        try {
            return opening.get();
        } finally {
            partners.remove(rows.input());
        }
    }

    /** Opens a node in the usual way, after {@link #open} has returned null for it. */
    public Cursor<Row> otherwise(Supplier<Cursor<Row>> usual) {
        try {
            return usual.get();
        } catch (RuntimeException failure) {
            begun.values().forEach(JoinTable::close);
            begun.clear();
            throw failure;
        }
    }
}
