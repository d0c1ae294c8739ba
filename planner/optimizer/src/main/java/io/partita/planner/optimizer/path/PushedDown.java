package io.partita.planner.optimizer.path;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KnownValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a planner has pushed into a table access before its path is chosen.
 *
 * @param conjuncts the predicate
 * @param output the paths that are read of an item
 * @param order the wanted order, empty if there is none
 * @param rows how many rows are wanted, or null
 * @param counting whether only the number of items is wanted
 */
public record PushedDown(
        List<Scalar> conjuncts,
        AttributePaths output,
        List<OrderTerm> order,

        @Nullable Long rows,
        boolean counting) {

    /** All items that pass a predicate, whole and in any order. */
    public static PushedDown of(List<Scalar> conjuncts) {
        return new PushedDown(conjuncts, AttributePaths.wholeItem(), List.of(), null, false);
    }

    public PushedDown withOutput(AttributePaths newOutput) {
        return new PushedDown(conjuncts, newOutput, order, rows, counting);
    }

    public PushedDown withOrder(List<SortTerm> terms, SqlTable table, KnownValues known) {
        List<OrderTerm> wanted = terms.stream()
                .map(term -> new OrderTerm(
                        term.value(),
                        KeyInversion.orderedBy(term.value(), table, conjuncts, known),
                        term.ascending(),
                        term.nullsFirst()))
                .toList();
        return new PushedDown(conjuncts, output, wanted, rows, counting);
    }

    public PushedDown withRows(@Nullable Long newRows) {
        return new PushedDown(conjuncts, output, order, newRows, counting);
    }

    public PushedDown counted() {
        return new PushedDown(conjuncts, AttributePaths.of(List.of()), order, rows, true);
    }
}
