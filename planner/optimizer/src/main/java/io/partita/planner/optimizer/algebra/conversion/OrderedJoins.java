package io.partita.planner.optimizer.algebra.conversion;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.UnnestRel;
import io.partita.planner.optimizer.algebra.node.WindowRel;
import io.partita.planner.optimizer.path.RowBounds;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Plans joins, groups and windows so that they need no sort: the table that the order begins with is read in that order, the others are
 * looked up for its rows, and groups and windows take them run by run. A limit then ends all reading. One object plans one sort.
 */
final class OrderedJoins {
    /** A condition on another table keeps one of so many rows; assumed. */
    private static final long FILTER = 10;

    private static final Set<ScalarFunction> WIDE_TESTS =
            Set.of(ScalarFunctions.NOT, ScalarFunctions.NOT_EQUAL, ScalarFunctions.IS_NULL);

    private final RelationConversion conversion;
    private final LeafAccess leaves;
    private final JoinConversion joins;
    private final @Nullable Long limit;
    private boolean isFiltered;

    /** The share of the rows that pass the conditions on other tables, apart from what {@link #FILTER} stands for. */
    private double keptShare = 1;

    /** Whether a wanted row is made of a run of rows. */
    private boolean isGrouped;

    private boolean hasRuns;

    /** Whether a limit takes the rows of joins in whatever order their first table has. */
    private boolean takesAnyOrder;

    /** By how many of the terms the rows that were planned last are sorted. */
    private int presorted;

    private ConvertedRelation.@Nullable Rows first;

    /** @param limit how many rows are read, or null for all */
    OrderedJoins(RelationConversion conversion, LeafAccess leaves, JoinConversion joins, @Nullable Long limit) {
        this.conversion = conversion;
        this.leaves = leaves;
        this.joins = joins;
        this.limit = limit;
    }

    /**
     * The rows of a node in an order if that is the better plan, and otherwise the unsorted ones.
     *
     * @param terms over the columns of the node
     */
    LeafAccess.Ordered choose(RelNode node, List<SortTerm> terms, ConvertedRelation.Rows unsorted) {
        takesAnyOrder = terms.isEmpty() && limit != null && leaves.estimator().hasSamples() && isJoinOfTables(node);
        ConvertedRelation.Rows rows = ordered(node, terms);
        return rows != null && first != null && isBetter(rows, first, unsorted)
                ? new LeafAccess.Ordered(rows, presorted)
                : new LeafAccess.Ordered(unsorted, 0);
    }

    /** A condition on another table may keep very few rows. A plan that finds them by keys does not depend on that guess. */
    private boolean isBetter(
            ConvertedRelation.Rows rows, ConvertedRelation.Rows firstTable, ConvertedRelation.Rows unsorted) {
        // Without a LIMIT the order pays only if the caller stops early, so it only replaces a plan that would be
        // refused.
        return (limit != null || LeafAccess.isRefused(unsorted))
                && ((hasRuns || takesAnyOrder)
                        ? limit != null && 2 * rows.units() < unsorted.units()
                        : rows.units() <= unsorted.units())
                && (!isFiltered || tablesWithoutEquality(unsorted).containsAll(tablesWithoutEquality(firstTable)));
    }

    private static Set<String> tablesWithoutEquality(ConvertedRelation.Rows rows) {
        return RowTree.accesses(rows.node()).stream()
                .map(TableAccess::path)
                .filter(path -> path.reach() != Reach.EQUALITY)
                .flatMap(path -> path.targets().stream())
                .map(target -> target.table().name())
                .collect(Collectors.toSet());
    }

    private ConvertedRelation.@Nullable Rows ordered(RelNode node, List<SortTerm> terms) {
        if (node instanceof Aggregate aggregate) {
            return groups(aggregate, terms);
        } else if (node instanceof WindowRel window) {
            return window(window, terms);
        } else if (terms.isEmpty() && !takesAnyOrder && (isTable(node) || node instanceof Join)) {
            return null;
        } else if (isTable(node) && conversion.visit(node) instanceof ConvertedRelation.Leaf leaf) {
            return table(leaf, over(terms, leaf.fields()));
        } else if (node instanceof Project project) {
            List<Scalar> outputs = RexTranslation.toScalars(
                    project.getProjects(), ConvertedRelation.columns(width(project.getInput())));
            ConvertedRelation.Rows input = ordered(project.getInput(), over(terms, outputs));
            return input == null
                    ? null
                    : input.withFields(RexTranslation.toScalars(project.getProjects(), input.fields()));
        } else if (node instanceof Filter filter) {
            isFiltered = true;
            ConvertedRelation.Rows input = ordered(filter.getInput(), terms);
            return input == null ? null : conversion.qualified(input, filter);
        } else if (node instanceof UnnestRel unnest && !leaves.estimator().isPlain()) {
            leaves.estimator().noteDeparture();
            isFiltered |= !unnest.isOuter();
            ConvertedRelation.Rows input = ordered(unnest.getInput(), within(terms, 0, unnest.getInput()));
            return input == null ? null : RelationConversion.unnested(input, unnest);
        } else if (node instanceof Join join) {
            return join.getJoinType() == JoinRelType.INNER ? inner(join, terms) : outer(join, terms);
        }
        return null;
    }

    static boolean isTable(RelNode node) {
        return node instanceof ItemsRel
                || ((node instanceof Project || node instanceof Filter) && isTable(node.getInput(0)));
    }

    private static boolean isJoinOfTables(RelNode node) {
        return isTable(node)
                || ((node instanceof Project || node instanceof Join)
                        && node.getInputs().stream()
                                .allMatch(input ->
                                        isJoinOfTables(input) || (node instanceof Join && isDistinctValues(input))));
    }

    /** Whether a node has the values of a table that IN looks for. */
    private static boolean isDistinctValues(RelNode node) {
        return node instanceof Aggregate values && values.getAggCallList().isEmpty() && isTable(values.getInput());
    }

    private ConvertedRelation.@Nullable Rows table(ConvertedRelation.Leaf leaf, List<SortTerm> terms) {
        if (takesAnyOrder) {
            first = isFiltered ? null : firstRows(leaf);
            return first;
        }
        double perRow = (isFiltered ? FILTER : 1) / keptShare * (isGrouped ? leaves.rowsOfRun(leaf, terms) : 1);
        LeafAccess.Ordered ordered =
                leaves.orderedByValue(leaf, List.of(), terms, limit == null ? null : (long) Math.ceil(limit * perRow));
        first = ordered.rows();
        presorted = ordered.presorted();
        return presorted == 0 ? null : first;
    }

    /** On the engine a scan reads whole pages, so the first rows of an ordered primary key may cost much less. */
    private ConvertedRelation.Rows firstRows(ConvertedRelation.Leaf leaf) {
        ConvertedRelation.Rows any = leaves.first(leaf, Objects.requireNonNull(limit), keptShare);
        String key =
                leaf.items().source().table().definition().key().partition().name();
        LeafAccess.Ordered byKey = leaves.orderedByValue(
                leaf, List.of(), List.of(new SortTerm(new Scalar.Attribute(Path.of(key)), true, false)), (long)
                        Math.ceil(Objects.requireNonNull(limit) / keptShare));
        return byKey.presorted() > 0 && byKey.rows().units() < any.units() ? byKey.rows() : any;
    }

    private ConvertedRelation.@Nullable Rows groups(Aggregate aggregate, List<SortTerm> terms) {
        List<Scalar> keys = aggregate.getGroupSet().asList().stream()
                .<Scalar>map(Scalar.Column::new)
                .toList();
        List<SortTerm> order = terms.isEmpty()
                ? keys.stream().map(key -> new SortTerm(key, true, false)).toList()
                : over(
                        terms.stream()
                                .takeWhile(term -> readsOnly(term.value(), 0, keys.size()))
                                .toList(),
                        keys);
        isGrouped = true;
        ConvertedRelation.Rows input = keys.isEmpty() || aggregate.getGroupType() != Aggregate.Group.SIMPLE
                ? null
                : inRuns(aggregate.getInput(), order);
        presorted = Math.min(terms.size(), order.size());
        return input == null ? null : new GroupConversion(leaves).convert(aggregate, input, order);
    }

    private ConvertedRelation.@Nullable Rows window(WindowRel window, List<SortTerm> wanted) {
        List<Scalar> columns = firstOfEqualColumns(window);
        List<SortTerm> terms = over(wanted, columns);
        List<SortTerm> order = new ArrayList<>();
        for (Scalar key : RexTranslation.toScalars(window.partition(), columns)) {
            order.add(terms.stream()
                    .filter(term -> term.value().equals(key))
                    .findFirst()
                    .orElse(new SortTerm(key, true, false)));
        }
        for (SortTerm term : WindowConversion.order(window, columns)) {
            if (order.stream().noneMatch(earlier -> earlier.value().equals(term.value()))) {
                order.add(term);
            }
        }
        int kept = !terms.isEmpty()
                        && terms.get(0).ascending()
                        && WindowConversion.rises(window, terms.get(0).value())
                ? 1
                : (int) IntStream.range(0, Math.min(terms.size(), order.size()))
                        .takeWhile(i -> terms.get(i).equals(order.get(i)))
                        .count();
        ConvertedRelation.Rows input = kept == 0 && !terms.isEmpty() ? null : inRuns(window.getInput(), order);
        presorted = kept;
        ConvertedRelation.Rows rows = input == null ? null : WindowConversion.convert(window, input, true);
        boolean endsEarly = rows != null
                && (!window.partition().isEmpty()
                        || ((RowNode.Window) rows.node()).calls().stream().allMatch(WindowCall::needsAtMostNextRow));
        return endsEarly ? rows : null;
    }

    /** For each column of a window, the first one with the same value. DISTINCT ON repeats a value for each of its uses. */
    private static List<Scalar> firstOfEqualColumns(WindowRel window) {
        List<Scalar> columns = ConvertedRelation.columns(width(window));
        if (window.getInput() instanceof Project project) {
            Map<RexNode, Scalar> firsts = new HashMap<>();
            for (int i = 0; i < width(project); i++) {
                RexNode value = project.getProjects().get(i);
                if (RexUtil.isDeterministic(value)) {
                    columns.set(i, firsts.merge(value, columns.get(i), (earlier, later) -> earlier));
                }
            }
        }
        return columns;
    }

    /** The rows of a node in the whole of an order, if a key gives its beginning. */
    private ConvertedRelation.@Nullable Rows inRuns(RelNode node, List<SortTerm> order) {
        hasRuns = true;
        ConvertedRelation.Rows rows =
                order.isEmpty() || limit == null || leaves.estimator().isPlain() ? null : ordered(node, order);
        if (rows == null) {
            return null;
        }
        leaves.estimator().noteChoice();
        return new ConvertedRelation.Rows(
                RowBounds.NONE.sortAndCut(rows.node(), over(order, rows.fields()), presorted),
                rows.fields(),
                rows.rows(),
                rows.units());
    }

    private ConvertedRelation.@Nullable Rows inner(Join join, List<SortTerm> terms) {
        List<RelNode> inputs = new ArrayList<>();
        List<RexNode> conjuncts = new ArrayList<>();
        RelationConversion.gather(join, inputs, conjuncts, 0);
        List<ConvertedRelation> tables = inputs.stream().allMatch(OrderedJoins::isTable)
                ? ImpliedValues.among(inputs.stream().map(conversion::visit).toList(), conjuncts, leaves, conversion)
                : List.of();
        int offset = 0;
        for (int leading = 0; leading < inputs.size(); leading++) {
            List<SortTerm> own = within(terms, offset, inputs.get(leading));
            if (takesAnyOrder
                    ? !isDistinctValues(inputs.get(leading))
                            && inputs.stream()
                                    .skip(leading + 1L)
                                    .noneMatch(later -> !isDistinctValues(later) && seemsNarrow(later))
                    : !own.isEmpty()) {
                RelNode input = inputs.remove(leading);
                ConvertedRelation.Leaf leaf =
                        !tables.isEmpty() && tables.get(leading) instanceof ConvertedRelation.Leaf found ? found : null;
                for (RelNode other : inputs) {
                    noteConditions(other, leaf == null ? List.of() : leaf.implied());
                }
                ConvertedRelation.Rows rows =
                        leaf == null ? ordered(input, own) : table(leaf, over(own, leaf.fields()));
                if (rows == null) {
                    return null;
                }
                List<ConvertedRelation> parts =
                        new ArrayList<>(inputs.stream().map(conversion::side).toList());
                parts.add(leading, rows);
                return new JoinOrder(parts, conjuncts, joins, leaves).inOrderOf(leading);
            }
            offset += width(inputs.get(leading));
        }
        return null;
    }

    private ConvertedRelation.@Nullable Rows outer(Join join, List<SortTerm> terms) {
        JoinKind kind = JoinKind.valueOf(join.getJoinType().name());
        if (kind == JoinKind.RIGHT) {
            int offset = width(join.getLeft());
            ConvertedRelation.Rows right = ordered(join.getRight(), within(terms, offset, join.getRight()));
            ConvertedRelation.Rows rows = right == null
                    ? null
                    : joins.inOrder(
                            JoinKind.LEFT,
                            right,
                            conversion.side(join.getLeft()),
                            JoinCondition.of(join, leaves).swapped(offset));
            return rows == null ? null : JoinConversion.turned(rows, width(join.getRight()));
        }
        isFiltered |= kind != JoinKind.LEFT;
        ConvertedRelation.Rows left = ordered(join.getLeft(), within(terms, 0, join.getLeft()));
        return left == null
                ? null
                : joins.inOrder(kind, left, conversion.side(join.getRight()), JoinCondition.of(join, leaves));
    }

    /**
     * A narrow condition counts as {@link #FILTER}, and for more only if a sample shows that it keeps fewer rows.
     *
     * @param implied the comparisons that the join has passed to the first table, whose rows meet them already
     */
    private void noteConditions(RelNode node, List<Scalar.Call> implied) {
        double share = share(node, condition -> true);
        boolean mayKeepFew = share * FILTER < 1;
        isFiltered |= mayKeepFew;
        if (!mayKeepFew) {
            keptShare *= share;
        } else if (share > 0) {
            double passed = share(node, condition -> implied.stream().anyMatch(each -> hasSameValues(each, condition)));
            keptShare *= Math.min(1, FILTER * share / passed);
        }
    }

    private static boolean hasSameValues(Scalar.Call comparison, Scalar condition) {
        return condition instanceof Scalar.Call call
                && call.function() == comparison.function()
                && values(call).equals(values(comparison));
    }

    private static List<Scalar> values(Scalar.Call comparison) {
        return comparison.operands().subList(1, comparison.operands().size());
    }

    /** The share of the rows of its tables that some conditions within a node keep; 0 if they may keep very few. */
    private double share(RelNode node, Predicate<Scalar> counts) {
        if (node instanceof ItemsRel items) {
            return leaves.share(items, counts).orElseGet(() -> seemsNarrow(items) ? 0.0 : 1.0);
        }
        return node instanceof Filter
                ? 0
                : node.getInputs().stream()
                        .mapToDouble(input -> share(input, counts))
                        .reduce(1, (one, other) -> one * other);
    }

    /** Whether a node has a condition that a key may follow, or that keeps few rows by its form. */
    private static boolean seemsNarrow(RelNode node) {
        return node instanceof ItemsRel items
                ? !items.conjuncts().stream().allMatch(OrderedJoins::keepsMany)
                : node instanceof Filter || node.getInputs().stream().anyMatch(OrderedJoins::seemsNarrow);
    }

    /** A flag, a test for NULL and a negation are assumed to keep a large part of a table. */
    private static boolean keepsMany(Scalar condition) {
        return !(condition instanceof Scalar.Call call)
                || call.function().isImplicit()
                || WIDE_TESTS.contains(call.function())
                || call.operands().stream()
                        .anyMatch(operand -> operand instanceof Scalar.Constant constant
                                && constant.value().type() == AttributeType.BOOL);
    }

    private static int width(RelNode node) {
        return node.getRowType().getFieldCount();
    }

    /** The leading terms that read only one input of a join, over the columns of that input. */
    private static List<SortTerm> within(List<SortTerm> terms, int offset, RelNode input) {
        List<Scalar> fields = new ArrayList<>(Collections.nCopies(offset, new Scalar.Missing()));
        fields.addAll(ConvertedRelation.columns(width(input)));
        return over(
                terms.stream()
                        .takeWhile(term -> readsOnly(term.value(), offset, fields.size()))
                        .toList(),
                fields);
    }

    private static boolean readsOnly(Scalar scalar, int from, int to) {
        if (scalar instanceof Scalar.Column column) {
            return column.index() >= from && column.index() < to;
        }
        return !(scalar instanceof Scalar.Call call)
                || call.operands().stream().allMatch(operand -> readsOnly(operand, from, to));
    }

    /** The terms with these fields in the place of their columns. */
    static List<SortTerm> over(List<SortTerm> terms, List<Scalar> fields) {
        return terms.stream()
                .map(term -> new SortTerm(over(term.value(), fields), term.ascending(), term.nullsFirst()))
                .toList();
    }

    private static Scalar over(Scalar scalar, List<Scalar> fields) {
        if (scalar instanceof Scalar.Call call) {
            return new Scalar.Call(
                    call.function(),
                    call.operands().stream()
                            .map(operand -> over(operand, fields))
                            .toList());
        }
        return scalar instanceof Scalar.Column column ? fields.get(column.index()) : scalar;
    }
}
