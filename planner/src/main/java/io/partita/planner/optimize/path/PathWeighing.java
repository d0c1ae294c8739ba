package io.partita.planner.optimize.path;

import io.partita.engine.api.table.TableDescription.Size;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.AccessTarget;
import io.partita.planner.model.path.ColumnRange;
import io.partita.planner.model.path.CostModel;
import io.partita.planner.model.path.Estimate;
import io.partita.planner.model.path.KeyedAccess;
import io.partita.planner.model.path.OrderedKey;
import io.partita.planner.model.path.QueryRange;
import io.partita.planner.model.path.RangeMatcher;
import io.partita.planner.model.path.Reach;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.model.predicate.KnownValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the possible paths of one request, and says what each costs. */
final class PathWeighing {
    /** A sort within runs reads so many times the rows that it returns; assumed. */
    private static final double RUNS = 2;

    private final AccessRequest request;
    private final CostModel cost;

    PathWeighing(AccessRequest request) {
        this.request = request;
        this.cost = new CostModel(
                request.rules().consistentUnits() || request.rules().mustBeConsistent());
    }

    /** The path by a key; nothing if a query cannot say it. */
    Optional<CostedPath> keyed(AccessTarget target, KeyedAccess access) {
        KeyedPath path = new KeyedPath(target, access);
        List<Scalar> rest = PredicateSplit.without(request.conjuncts(), access.consumed());
        return path.isLookup()
                ? Optional.of(lookup(target, path, rest))
                : path.ranges().map(ranges -> queries(target, path, ranges, rest));
    }

    private CostedPath lookup(AccessTarget target, KeyedPath path, List<Scalar> rest) {
        PredicateSplit split = PredicateSplit.ofLookup(rest);
        DeliveredOrder order = path.isOneKey() ? DeliveredOrder.any() : DeliveredOrder.none(request);
        Estimate read = cost.lookups(target.size(), path.combinations());
        return new CostedPath(target, path.lookup(), split, order, split.isEmpty() ? read : cost.filtered(read));
    }

    /** All conjuncts remain, because a guard does not tell a local time from an instant. */
    CostedPath unique(AccessPath.UniqueLookup lookup) {
        AccessTarget target = AccessTarget.of(request.table());
        return new CostedPath(
                target,
                lookup,
                PredicateSplit.ofLookup(request.conjuncts()),
                DeliveredOrder.none(request),
                cost.fetching(cost.lookups(Size.ZERO, lookup.combinations()), target.size()));
    }

    private CostedPath queries(AccessTarget target, KeyedPath path, List<QueryRange> ranges, List<Scalar> rest) {
        PredicateSplit split = PredicateSplit.ofQuery(target, rest);
        DeliveredOrder order = DeliveredOrder.ofQueries(target, request, ranges, path.combinations() > 1);
        boolean fetches = !target.covers(needed(split, order));
        List<Estimate> branches = new ArrayList<>(ranges.size());
        for (QueryRange range : ranges) {
            branches.add(cost.query(target, range, target.index() == null));
        }
        Estimate read = CostModel.together(branches);
        Estimate total = finish(read, split, order, fetches);
        return new CostedPath(target, path.queries(ranges, order, fetches), split, order, total);
    }

    /** The range of an ordered key; nothing if it neither narrows the read nor gives an order that is worth it. */
    Optional<CostedPath> range(OrderedKey key, KnownValues known) {
        RangeMatcher.Match match = RangeMatcher.match(key, request.conjuncts(), known);
        ColumnRange range = match.range();
        RangeOrdering ordering = new RangeOrdering(key, range, request, known);
        DeliveredOrder order = ordering.delivered();
        PredicateSplit split =
                PredicateSplit.ofRange(key.target(), PredicateSplit.without(request.conjuncts(), match.consumed()));
        boolean fetches = !key.target().covers(needed(split, order));
        boolean isUseful = range.width() > 0 || (order.presorted() > 0 && (!fetches || request.rows() != null));
        if (!isUseful || (request.rules().wantsSegments() && range.reach() != Reach.EQUALITY)) {
            return Optional.empty();
        }
        AccessPath path = new AccessPath.KeyRange(key, range, ordering.order(), fetches, null);
        return Optional.of(new CostedPath(
                key.target(), path, split, order, finish(cost.keyRange(key.target(), range), split, order, fetches)));
    }

    CostedPath scan(AccessTarget target) {
        PredicateSplit split = PredicateSplit.ofScan(target, request.conjuncts());
        DeliveredOrder order = DeliveredOrder.none(request);
        boolean fetches = !target.covers(needed(split, order));
        String index = target.index() == null ? null : target.name();
        AccessPath path = new AccessPath.SegmentedScan(
                target.table(), index, request.rules().segments(), fetches);
        return new CostedPath(target, path, split, order, finish(cost.scan(target), split, order, fetches));
    }

    private Estimate finish(Estimate read, PredicateSplit split, DeliveredOrder order, boolean fetches) {
        Estimate estimate = read;
        Long rows = request.rows();
        if (rows != null && order.stopsEarly() && !request.counting()) {
            estimate = cost.stoppingAfter(estimate, order.wanted() ? rows : rows * RUNS, !split.isEmpty());
        }
        if (split.filter() != null) {
            estimate = cost.filtered(estimate);
        }
        if (fetches) {
            Size items = request.table().description().size();
            estimate = cost.fetching(estimate, items);
        }
        return split.remainder() == null ? estimate : cost.filtered(estimate);
    }

    /** All that is read of an item: for the rows, for what remains of the predicate, for a sort in memory. */
    AttributePaths needed(PredicateSplit split, DeliveredOrder order) {
        AttributePaths needed = request.output().plus(split.remainderPaths());
        return order.wanted() ? needed : needed.plus(request.ordering());
    }
}
