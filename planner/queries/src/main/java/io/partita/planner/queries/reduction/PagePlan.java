package io.partita.planner.queries.reduction;

import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.queries.operator.joins.JoinTable;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What is computed of the items of a page.
 *
 * @param steps that each row takes, in their order; the first sees an item
 * @param summary of the rows that come out of the steps
 */
public record PagePlan(List<RowStep> steps, Summary summary) {
    public PagePlan {
        steps = List.copyOf(steps);
    }

    /** Makes rows of a row. */
    public sealed interface RowStep {

        /** The columns of the tuples that it makes, or -1 if it passes rows on as they are. */
        int width();

        /** Those that travel with it. */
        List<Scalar> scalars();
    }

    /** Keeps the rows for which the predicate is true. */
    public record Keeping(Scalar predicate) implements RowStep {

        @Override
        public int width() {
            return -1;
        }

        @Override
        public List<Scalar> scalars() {
            return List.of(predicate);
        }
    }

    /** Makes a tuple of each row. */
    public record Computing(List<Scalar> outputs) implements RowStep {

        @Override
        public int width() {
            return outputs.size();
        }

        @Override
        public List<Scalar> scalars() {
            return outputs;
        }
    }

    /** Joins each tuple with rows that the statement holds. It cannot travel to another process. */
    public record Joining(JoinTable table) implements RowStep {

        @Override
        public int width() {
            RowNode.HashJoin join = table.join();
            return join.kind() == JoinKind.SEMI || join.kind() == JoinKind.ANTI
                    ? -1
                    : join.leftWidth() + join.rightWidth();
        }

        @Override
        public List<Scalar> scalars() {
            return List.of();
        }
    }

    /** Keeps the rows whose keys a later join has partners for. It cannot travel either. */
    public record Among(List<Scalar> keys, JoinTable table) implements RowStep {

        @Override
        public int width() {
            return -1;
        }

        @Override
        public List<Scalar> scalars() {
            return keys;
        }
    }

    /** What is left of the rows of a page. The statement puts together what is left of all pages. */
    public sealed interface Summary {}

    /** Each row. */
    public record AllRows() implements Summary {}

    /** Each tuple once. */
    public record DistinctRows() implements Summary {}

    /** The first rows in an order. */
    public record FirstRows(List<SortTerm> terms, int count) implements Summary {
        /** More rows than these are hardly fewer than a page has. */
        public static final int MAX_COUNT = 5_000;
    }

    /** A tuple for each group: its keys, and the states of the calls. One {@code PageGroups} may stand for all of them. */
    public record GroupStates(List<Scalar> keys, List<AggregateCall> calls) implements Summary {}

    /** The columns of the tuples that are left, or -1 if items are left. */
    int width() {
        if (summary instanceof GroupStates groups) {
            return groups.keys.size() + groups.calls.size();
        }
        int width = -1;
        for (RowStep step : steps) {
            width = step.width() < 0 ? width : step.width();
        }
        return width;
    }

    /** The same plan with other scalars, for the steps and summaries that may see items. */
    PagePlan with(UnaryOperator<Scalar> change) {
        Function<List<Scalar>, List<Scalar>> all =
                scalars -> scalars.stream().map(change).toList();
        List<RowStep> changed = new ArrayList<>();
        for (RowStep step : steps) {
            if (step instanceof Keeping keeping) {
                changed.add(new Keeping(change.apply(keeping.predicate)));
            } else if (step instanceof Among among) {
                changed.add(new Among(all.apply(among.keys), among.table));
            } else {
                changed.add(step instanceof Computing computing ? new Computing(all.apply(computing.outputs)) : step);
            }
        }
        if (summary instanceof FirstRows first) {
            List<SortTerm> terms = first.terms.stream()
                    .map(term -> new SortTerm(change.apply(term.value()), term.ascending(), term.nullsFirst()))
                    .toList();
            return new PagePlan(changed, new FirstRows(terms, first.count));
        } else if (summary instanceof GroupStates groups) {
            List<AggregateCall> calls = groups.calls.stream()
                    .map(call -> new AggregateCall(
                            call.function(),
                            all.apply(call.operands()),
                            call.distinct(),
                            call.filter() == null ? null : change.apply(call.filter()),
                            call.order()))
                    .toList();
            return new PagePlan(changed, new GroupStates(all.apply(groups.keys), calls));
        }
        return new PagePlan(changed, summary);
    }

    /** All scalars that it evaluates. */
    List<Scalar> scalars() {
        List<Scalar> scalars = new ArrayList<>();
        for (RowStep step : steps) {
            scalars.addAll(step.scalars());
        }
        if (summary instanceof FirstRows first) {
            first.terms.forEach(term -> scalars.add(term.value()));
        } else if (summary instanceof GroupStates groups) {
            scalars.addAll(groups.keys);
            for (AggregateCall call : groups.calls) {
                scalars.addAll(call.operands());
                Stream.ofNullable(call.filter()).forEach(scalars::add);
            }
        }
        return scalars;
    }
}
