package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.IndexBuckets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds out how many items the branches of an access path have. */
record Extents(Evidence evidence, GivenValues values) {

    List<BranchExtent> of(TableAccess access) {
        return access.parts().stream()
                .filter(part -> !values.excludeAll(part.filter()))
                .flatMap(part -> of(part.path(), part, 1))
                .toList();
    }

    private Stream<BranchExtent> of(AccessPath path, TableAccess access, int branches) {
        if (path instanceof AccessPath.Nothing) {
            return Stream.empty();
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return fanOut.branches().stream()
                    .flatMap(branch -> of(branch, access, fanOut.branches().size()));
        }
        Cardinality all = access.estimate().cardinality();
        // A guess is for one value of each list, while the sample has seen all values.
        UnaryOperator<Amount> items = ranges -> all.source() == Cardinality.Source.GUESS
                ? Amount.guess(all.items() / all.ranges()).times(ranges)
                : Amount.guess(all.items() / branches);
        return Stream.of(branch(path, target(path.targets().get(0)), access.hints(), items));
    }

    /** @param items the estimate of the planner, for a number of ranges */
    private BranchExtent branch(AccessPath path, AccessTarget target, AccessHints hints, UnaryOperator<Amount> items) {
        if (path instanceof AccessPath.KeyLookup) {
            return new BranchExtent(target, Amount.ONE, Amount.ONE, true, false);
        } else if (path instanceof AccessPath.BatchKeyLookup lookup) {
            Amount keys = lookup.groups().stream()
                    .map(group -> keys(group.partitions()).times(keys(group.sorts())))
                    .reduce(Amount.ZERO, Amount::plus);
            return new BranchExtent(target, keys, keys, true, false);
        } else if (path instanceof AccessPath.UniqueLookup lookup) {
            Amount guards = lookup.values().stream().map(this::keys).reduce(Amount.ONE, Amount::times);
            return new BranchExtent(target, guards, guards, true, true);
        } else if (path instanceof AccessPath.VectorSearch) {
            Amount rows = items.apply(Amount.ONE);
            return new BranchExtent(target, rows, rows, true, false);
        } else if (path instanceof AccessPath.KeyQuery query) {
            return query(target, query.range(), false, items);
        } else if (path instanceof AccessPath.IndexQuery query) {
            return query(target, query.range(), query.fetchesItems(), items);
        } else if (path instanceof AccessPath.KeyRange range) {
            return range(target, range, items);
        } else if (path instanceof AccessPath.SegmentedScan scan) {
            Amount share = hints.only() == null
                    ? Amount.ONE
                    : new Amount(0, 1.0 / hints.only().of(), 1);
            Amount segments = Amount.of(Math.max(1, scan.segments()));
            return new BranchExtent(
                    target,
                    segments,
                    (target.mayHoldNulls() ? all(target).orLess() : all(target)).times(share),
                    false,
                    scan.fetchesItems());
        }
        throw new IllegalArgumentException("no branch: " + path);
    }

    private Amount keys(List<Scalar> scalars) {
        return scalars.stream().map(values::keys).reduce(Amount::plus).orElse(Amount.ONE);
    }

    private BranchExtent query(
            AccessTarget target, QueryRange range, boolean fetchesItems, UnaryOperator<Amount> items) {
        Amount collections = range.values().stream().map(values::keys).reduce(Amount.ONE, Amount::times);
        Amount read = target.isUniqueBy(range.fixed()) ? collections.orLess() : items.apply(collections);
        return new BranchExtent(target, collections, read.atMost(all(target)), false, fetchesItems);
    }

    private BranchExtent range(AccessTarget target, AccessPath.KeyRange path, UnaryOperator<Amount> items) {
        ColumnRange range = path.range();
        Amount parts = range.equal().stream().map(this::keys).reduce(Amount.ONE, Amount::times);
        Amount read = path.spansAll()
                ? all(target)
                : target.isUniqueBy(path.key().attributesWithin(range.fixed())) ? parts.orLess() : items.apply(parts);
        Amount buckets =
                Amount.of(path.key().hasBuckets() && path.reach() != Reach.EQUALITY ? IndexBuckets.ALL.size() : 1);
        return new BranchExtent(target, parts.times(buckets), read.atMost(all(target)), false, path.fetchesItems());
    }

    /** All items of a table or index. */
    Amount all(AccessTarget target) {
        long items = target.size().items();
        return items == 0 && !evidence.hasCurrentSizes() ? Amount.guess(1) : Amount.of((double) items);
    }

    /** The table of the plan, with the latest sizes unless its key has changed since. */
    private AccessTarget target(AccessPath.Target read) {
        SqlTable planned = read.table();
        TableDescription latest = evidence.sizes(planned);
        SqlTable table = latest.definition()
                        .key()
                        .hashed()
                        .equals(planned.definition().key().hashed())
                ? new SqlTable(latest, planned.columns(), planned.collections(), planned.kept())
                : planned;
        return read.index() == null
                ? AccessTarget.of(table)
                : AccessTarget.of(
                        table, planned.definition().index(read.index()).orElseThrow());
    }
}
