package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.path.LiteralRange;
import io.partita.planner.optimizer.path.RuntimeContradictions;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Union;
import org.jspecify.annotations.Nullable;

/**
 * Turns unions, such as those of tables for periods, into our own nodes. A branch in which no row can qualify is left
 * out, or not read where only the values of the execution tell. Where an order is wanted each branch is read in it: one
 * after the other if they hold ranges that lie one behind the other, and otherwise merged, so that a limit reads no
 * branch further than it needs.
 */
final class UnionConversion {
    private final LeafAccess leaves;
    private final Function<RelNode, ConvertedRelation> conversion;

    /**
     * @param conversion of the inputs of a union
     */
    UnionConversion(LeafAccess leaves, Function<RelNode, ConvertedRelation> conversion) {
        this.leaves = leaves;
        this.conversion = conversion;
    }

    /**
     * One input.
     *
     * @param isOrdered whether its path delivers the wanted order, or its first terms
     * @param range where what it is sorted by lies, or null
     */
    private record UnionBranch(
            ConvertedRelation.Rows rows,
            boolean isOrdered,
            @Nullable LiteralRange range) {
        boolean isEmpty() {
            return UnionConversion.isEmpty(rows.node());
        }
    }

    /** Rows in an order, and how many are wanted of them: scalars, or null for all. */
    record Wanted(
            List<SortTerm> terms,
            @Nullable Scalar kept,
            @Nullable Long read) {}

    /** The rows of a union without an order. */
    ConvertedRelation.Rows convert(Union union) {
        List<UnionBranch> branches = new ArrayList<>();
        for (RelNode input : inputs(union)) {
            ConvertedRelation part = conversion.apply(input);
            branches.add(new UnionBranch(guarded(part, leaves.rows(part)), false, null));
        }
        List<UnionBranch> read = notEmpty(branches);
        // A single branch stays a union where equal rows have to become one.
        return united(union, read, inputs -> new RowNode.SetOperation(SetKind.UNION, union.all, inputs));
    }

    /**
     * The rows of a UNION ALL in an order.
     *
     * @param wanted terms over the columns of the union
     */
    ConvertedRelation.Rows ordered(Union union, Wanted wanted) {
        List<UnionBranch> branches = new ArrayList<>();
        for (RelNode input : inputs(union)) {
            branches.add(ordered(conversion.apply(input), wanted));
        }
        List<UnionBranch> read = notEmpty(branches);
        if (read.stream().noneMatch(UnionBranch::isOrdered)) {
            return sorted(convert(union), wanted);
        }
        List<UnionBranch> chain = chained(read, wanted.terms());
        return chain == null
                ? united(union, read, inputs -> new RowNode.Merge(inputs, wanted.terms()))
                : united(union, chain, inputs -> new RowNode.SetOperation(SetKind.UNION, true, inputs));
    }

    private static ConvertedRelation.Rows sorted(ConvertedRelation.Rows rows, Wanted wanted) {
        return new ConvertedRelation.Rows(
                new RowNode.Sort(rows.node(), wanted.terms(), wanted.kept()), rows.fields(), rows.rows(), rows.units());
    }

    private static ConvertedRelation.Rows united(
            Union union, List<UnionBranch> branches, Function<List<RowNode>, RowNode> combination) {
        double rows = 0;
        double units = 0;
        List<RowNode> inputs = new ArrayList<>();
        for (UnionBranch branch : branches) {
            rows += branch.rows().rows();
            units += branch.rows().units();
            inputs.add(branch.rows().tuples().node());
        }
        RowNode node = inputs.size() == 1 && union.all ? inputs.get(0) : combination.apply(inputs);
        return new ConvertedRelation.Rows(
                node, ConvertedRelation.columns(union.getRowType().getFieldCount()), rows, units);
    }

    /** The inputs, with those of a union within in its place. */
    private static List<RelNode> inputs(Union union) {
        List<RelNode> inputs = new ArrayList<>();
        for (RelNode input : union.getInputs()) {
            if (input instanceof Union inner && (inner.all || !union.all)) {
                inputs.addAll(inputs(inner));
            } else {
                inputs.add(input);
            }
        }
        return inputs;
    }

    /** All branches that may have rows; the first one if none has, because a union has the columns of its inputs. */
    private static List<UnionBranch> notEmpty(List<UnionBranch> branches) {
        List<UnionBranch> read =
                branches.stream().filter(branch -> !branch.isEmpty()).toList();
        return read.isEmpty() ? branches.subList(0, 1) : read;
    }

    private static boolean isEmpty(RowNode node) {
        if (node instanceof RowNode.Access access) {
            return access.access().path() instanceof AccessPath.Nothing;
        } else if (node instanceof RowNode.Compute compute) {
            return isEmpty(compute.input());
        } else if (node instanceof RowNode.Qualify qualify) {
            return isEmpty(qualify.input());
        } else if (node instanceof RowNode.Sort sort) {
            return isEmpty(sort.input());
        } else if (node instanceof RowNode.OnlyIf onlyIf) {
            return onlyIf.conditions().stream().anyMatch(RuntimeContradictions::isImpossible)
                    || isEmpty(onlyIf.input());
        }
        return node instanceof RowNode.Limit limit && isEmpty(limit.input());
    }

    // ---- one branch ----

    private ConvertedRelation.Rows guarded(ConvertedRelation part, ConvertedRelation.Rows rows) {
        if (!(part instanceof ConvertedRelation.Leaf leaf)) {
            return rows;
        }
        List<Scalar> conditions = RuntimeContradictions.conditions(leaves.conjuncts(leaf));
        return conditions.isEmpty()
                ? rows
                : new ConvertedRelation.Rows(
                        new RowNode.OnlyIf(rows.node(), conditions), rows.fields(), rows.rows(), rows.units());
    }

    private UnionBranch ordered(ConvertedRelation part, Wanted wanted) {
        List<SortTerm> terms = OrderedJoins.over(wanted.terms(), part.fields());
        ConvertedRelation.Rows rows;
        int presorted = 0;
        LiteralRange range = null;
        if (part instanceof ConvertedRelation.Leaf leaf) {
            LeafAccess.Ordered ordered = leaves.orderedByValue(leaf, List.of(), terms, wanted.read());
            rows = ordered.rows();
            presorted = ordered.presorted();
            range = range(terms.get(0), leaf);
        } else {
            rows = leaves.rows(part);
        }
        RowNode node = guarded(part, rows).node();
        if (presorted < terms.size()) {
            node = new RowNode.Sort(node, terms, wanted.kept(), presorted);
        }
        if (wanted.kept() != null) {
            node = new RowNode.Limit(node, null, wanted.kept());
        }
        return new UnionBranch(
                new ConvertedRelation.Rows(node, rows.fields(), rows.rows(), rows.units()), presorted > 0, range);
    }

    private @Nullable LiteralRange range(SortTerm term, ConvertedRelation.Leaf leaf) {
        return term.value() instanceof Scalar.Attribute attribute
                        && attribute.path().isTopLevel()
                ? LiteralRange.of(attribute.path().attribute(), leaves.conjuncts(leaf))
                : null;
    }

    // ---- branches that lie one behind the other ----

    /** The branches in their order, if each lies behind the one before; otherwise null. */
    private static @Nullable List<UnionBranch> chained(List<UnionBranch> branches, List<SortTerm> terms) {
        List<UnionBranch> chain = new ArrayList<>(branches);
        for (UnionBranch branch : branches) {
            if (branch.range() == null) {
                return null;
            }
        }
        boolean mayTouch = terms.size() == 1;
        chain.sort(Comparator.comparingInt(branch -> before(branch, branches, mayTouch)));
        if (!terms.get(0).ascending()) {
            Collections.reverse(chain);
        }
        for (int i = 0; i + 1 < chain.size(); i++) {
            UnionBranch first = terms.get(0).ascending() ? chain.get(i) : chain.get(i + 1);
            UnionBranch second = terms.get(0).ascending() ? chain.get(i + 1) : chain.get(i);
            if (!isBefore(first, second, mayTouch)) {
                return null;
            }
        }
        return chain;
    }

    /** How many branches lie before this one. */
    private static int before(UnionBranch branch, List<UnionBranch> branches, boolean mayTouch) {
        return (int) branches.stream()
                .filter(other -> !other.equals(branch) && isBefore(other, branch, mayTouch))
                .count();
    }

    private static boolean isBefore(UnionBranch one, UnionBranch other, boolean mayTouch) {
        return one.range() != null && other.range() != null && one.range().isBefore(other.range(), mayTouch);
    }
}
