package io.partita.planner.queries.reduction;

import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.queries.operator.joins.PartnerKeys;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /** Makes at most one row of a row. */
    public sealed interface RowStep {}

    /** Keeps the rows for which the predicate is true. */
    public record Keeping(Scalar predicate) implements RowStep {}

    /** Makes a tuple of each row. */
    public record Computing(List<Scalar> outputs) implements RowStep {}

    /** What is left of the rows of a page. The statement puts together what is left of all pages. */
    public sealed interface Summary {}

    /**
     * Each row.
     *
     * @param partners allow a page to leave out some rows, or null. They do not travel to another process
     */
    public record AllRows(@Nullable PartnerKeys partners) implements Summary {
        public AllRows() {
            this(null);
        }
    }

    /** Each tuple once. */
    public record DistinctRows() implements Summary {}

    /** The first rows in an order. */
    public record FirstRows(List<SortTerm> terms, int count) implements Summary {
        /** More rows than these are hardly fewer than a page has. */
        public static final int MAX_COUNT = 5_000;
    }

    /** A tuple for each group: its keys, and the states of the calls. */
    public record GroupStates(List<Scalar> keys, List<AggregateCall> calls) implements Summary {}

    /** The columns of the tuples that are left, or -1 if items are left. */
    int width() {
        if (summary instanceof GroupStates groups) {
            return groups.keys.size() + groups.calls.size();
        }
        int width = -1;
        for (RowStep step : steps) {
            width = step instanceof Computing computing ? computing.outputs.size() : width;
        }
        return width;
    }

    /** All scalars that it evaluates. */
    List<Scalar> scalars() {
        List<Scalar> scalars = new ArrayList<>();
        for (RowStep step : steps) {
            scalars.addAll(step instanceof Keeping keeping ? List.of(keeping.predicate) : ((Computing) step).outputs);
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
