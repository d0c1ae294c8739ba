package io.partita.planner.optimizer.path;

import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.KeyColumn;
import io.partita.planner.plans.path.OrderedKey;
import io.partita.planner.plans.path.RangeOrder;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.KnownValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds how much of a wanted order a range delivers. The store sorts by the columns after those with equal values, in one
 * direction. A column with several equal values may stand anywhere in the order, because their ranges are merged.
 */
final class RangeOrdering {
    private final OrderedKey key;
    private final ColumnRange range;
    private final List<RangeOrder.Term> terms = new ArrayList<>();
    private final Set<String> cutOff = new HashSet<>();
    private final boolean isInUtc;
    private int nextColumn;
    private boolean ascending = true;
    private boolean movesNulls;
    private int timestamp = -1;
    private int presorted;
    private boolean isWanted = true;

    RangeOrdering(OrderedKey key, ColumnRange range, AccessRequest request, KnownValues known) {
        this.key = key;
        this.range = range;
        this.isInUtc = request.rules().isInUtc();
        this.nextColumn = range.equal().size();
        Set<String> fixed = DeliveredOrder.fixed(request.conjuncts());
        for (int i = 0; i < request.order().size() && isWanted; i++) {
            OrderTerm term = request.order().get(i);
            if (!fixed.contains(term.attribute())) {
                isWanted = take(term, known);
                presorted = isWanted ? i + 1 : presorted;
            }
        }
    }

    RangeOrder order() {
        return new RangeOrder(terms, ascending, movesNulls, timestamp, cutOff);
    }

    DeliveredOrder delivered() {
        return new DeliveredOrder(isWanted, presorted, ascending, false);
    }

    private boolean take(OrderTerm term, KnownValues known) {
        for (int i = 0; i <= nextColumn && i < key.columns().size(); i++) {
            KeyColumn column = key.columns().get(i);
            if (column.is(term.value(), known)
                    || (!column.isPacked()
                            && column.attribute().name().equals(term.attribute())
                            && ComputedKey.of(term.value(), known) != null)) {
                return column.givesOrder()
                        && !column.mayBreakOrder(key.target().table())
                        && key.target()
                                .covers(AttributePaths.of(List.of(column.part().value())))
                        && (i < nextColumn || takeNext(column, term))
                        && terms.add(new RangeOrder.Term(i, term.ascending(), term.nullsFirst()));
            }
        }
        return false;
    }

    private boolean takeNext(KeyColumn column, OrderTerm term) {
        boolean isFirst = nextColumn == range.equal().size();
        boolean hasNulls = !column.part().isRequired() && !(isFirst && range.excludesNull());
        boolean isTimestamp = column.sortsByText(isInUtc);
        if (isFirst) {
            ascending = term.ascending();
            movesNulls = hasNulls && !term.hasNullsAbove();
        } else if (term.ascending() != ascending
                || (hasNulls && !term.hasNullsAbove())
                || (isTimestamp && timestamp >= 0)) {
            return false;
        }
        timestamp = isTimestamp ? terms.size() : timestamp;
        if (column.mayBeCutOff()) {
            cutOff.add(column.attribute().name());
        }
        nextColumn++;
        return true;
    }
}
