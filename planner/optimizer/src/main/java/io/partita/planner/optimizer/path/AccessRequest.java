package io.partita.planner.optimizer.path;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.PathRules;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a statement wants of one table.
 *
 * @param index the index that the statement names in place of the table, or null
 * @param conjuncts the predicate, as {@link io.partita.planner.values.predicate.PredicateSimplifier} has it
 * @param output the paths that are read of an item that qualifies
 * @param ordering what the wanted order reads, if the path does not deliver it
 * @param order the wanted order, empty if there is none
 * @param rows how many rows are wanted, or null for all of them
 * @param counting whether only the number of items is wanted
 */
public record AccessRequest(
        SqlTable table,
        @Nullable String index,
        List<Scalar> conjuncts,
        AttributePaths output,
        AttributePaths ordering,
        List<OrderTerm> order,

        @Nullable Long rows,
        boolean counting,
        PathRules rules) {

    public AccessRequest {
        conjuncts = List.copyOf(conjuncts);
        order = List.copyOf(order);
    }

    /** The same for other conjuncts. */
    AccessRequest with(List<Scalar> newConjuncts) {
        return new AccessRequest(table, index, newConjuncts, output, ordering, order, rows, counting, rules);
    }

    /** The request for a part of a union, whose items come in any order. */
    AccessRequest part(List<Scalar> itsConjuncts, AttributePaths itsOutput) {
        return new AccessRequest(
                table,
                index,
                itsConjuncts,
                itsOutput,
                ordering,
                List.of(),
                sorted() || counting ? null : rows,
                false,
                rules);
    }

    /** The same in an order. */
    AccessRequest orderedBy(List<OrderTerm> terms) {
        return new AccessRequest(
                table,
                index,
                conjuncts,
                output.plus(
                        AttributePaths.of(terms.stream().map(OrderTerm::value).toList())),
                ordering,
                terms,
                rows,
                counting,
                rules);
    }

    boolean sorted() {
        return !order.isEmpty();
    }
}
