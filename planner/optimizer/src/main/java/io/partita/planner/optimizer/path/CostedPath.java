package io.partita.planner.optimizer.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Candidate;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.plans.path.Reach;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A path with all that follows from choosing it.
 */
record CostedPath(AccessTarget target, AccessPath path, PredicateSplit split, DeliveredOrder order, Estimate estimate) {

    /** Without statistics, the narrower reach wins, and then the guessed cost. The estimates for a small table tie, so the order and the bounds of a range count too. */
    static final Comparator<CostedPath> BEST_FIRST = Comparator.comparing(
                    (CostedPath costed) -> costed.path().reach())
            .thenComparing(costed -> costed.path() instanceof AccessPath.Union)
            .thenComparing(CostedPath::estimate)
            .thenComparingInt(costed -> costed.path().reach() == Reach.EQUALITY
                    ? 0
                    : -costed.order().presorted())
            .thenComparingInt(costed -> costed.path().reach() == Reach.EQUALITY ? 0 : -width(costed.path()));

    Cardinality cardinality() {
        return estimate.cardinality();
    }

    /** Whether this range uses more of its key than a lookup or query of that key does, or ends sooner. */
    boolean improves(CostedPath query, AccessRequest request) {
        if (width(query.path()) == Integer.MAX_VALUE || !(path instanceof AccessPath.KeyRange range)) {
            return false;
        }
        // A query returns a column with both kinds of timestamps in the order of their text.
        boolean isMoreExact = request.rules().isInUtc()
                && range.order().hasTimestamp()
                && !range.key().columns().get(range.order().timestampColumn()).holdsInstants();
        // With a condition, a query reads a whole page, while the pages of a range begin small.
        boolean endsSooner = request.rows() != null
                && !query.split().isEmpty()
                && order.wanted()
                && order.presorted() > 0
                && range.reach() == Reach.EQUALITY
                && width(path) >= width(query.path());
        return isMoreExact
                || endsSooner
                || (!query.order().wanted() && order.presorted() > query.order().presorted())
                || (width(path) > width(query.path())
                        && (order.wanted() || !query.order().wanted()));
    }

    /** How many key attributes a path has values or bounds for. Nothing is narrower than a lookup. */
    private static int width(AccessPath path) {
        if (path instanceof AccessPath.KeyRange range) {
            return range.key().attributesUpTo(range.range().width() - 1).size();
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return fanOut.branches().stream().mapToInt(CostedPath::width).min().orElse(0);
        }
        QueryRange range = path instanceof AccessPath.KeyQuery query
                ? query.range()
                : path instanceof AccessPath.IndexQuery query ? query.range() : null;
        return range == null ? Integer.MAX_VALUE : range.values().size() + (range.sort() == null ? 0 : 1);
    }

    /** The attribute of which the path reads a range, if it does. */
    Set<String> rangedAttributes() {
        if (path instanceof AccessPath.KeyRange range) {
            return range.key().columns().stream()
                    .map(column -> column.part().column())
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet());
        }
        KeySchema key = target.key();
        boolean byKey = path instanceof AccessPath.KeyQuery
                || path instanceof AccessPath.IndexQuery
                || path instanceof AccessPath.FanOut;
        return byKey && key.sort() != null ? Set.of(key.sort().name()) : Set.of();
    }

    Candidate candidate(boolean chosen) {
        return new Candidate(
                PathText.describe(path),
                chosen ? "chosen" : PathText.units(estimate.readUnits()),
                chosen ? 0 : estimate.readUnits());
    }
}
