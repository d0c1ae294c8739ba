package io.partita.planner.queries.read;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Exclusion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Subqueries;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A read computes its keys from an outer row before it tests any condition. So a bound that fails leaves its end of the range open,
 * and the statement fails only if an item passes the other conditions.
 */
final class FailedBounds {
    private final Arguments arguments;
    private final List<Scalar> failed = new ArrayList<>();

    private FailedBounds(Arguments arguments) {
        this.arguments = arguments;
    }

    /** The access for the outer row at hand. It reads nothing if a condition on that row alone is not true. */
    static TableAccess applied(TableAccess access, Arguments arguments) {
        if (!arguments.hasOuterValues() && arguments.subqueries().equals(Subqueries.NONE)) {
            return access;
        }
        List<Scalar> remainder = new ArrayList<>(
                access.remainder() == null ? List.of() : PredicateSimplifier.conjunctsOf(access.remainder()));
        if (remainder.stream()
                .anyMatch(each -> Exclusion.precedesItem(each) && Exclusion.excludes(each, Row.EMPTY, arguments))) {
            return access.withPath(new AccessPath.Nothing("a condition excludes the outer row"));
        }
        FailedBounds bounds = new FailedBounds(arguments);
        AccessPath open = bounds.open(access.path());
        if (bounds.failed.isEmpty()) {
            return access;
        }
        // A join, or a filter with a subquery, tests its own condition.
        // Otherwise the remainder has to report the failure.
        bounds.failed.stream()
                .filter(bound -> !LookedUp.hasSubquery(bound) && !bounds.isOfJoin(bound))
                .forEach(remainder::add);
        return access.withPath(open).withRemainder(new Scalar.Call(ScalarFunctions.AND, remainder));
    }

    private AccessPath open(AccessPath path) {
        if (path instanceof AccessPath.KeyRange read) {
            ColumnRange range = read.range();
            return new AccessPath.KeyRange(
                    read.key(),
                    new ColumnRange(range.equal(), open(range.lows()), open(range.highs()), range.excludesNull()),
                    read.order(),
                    read.fetchesItems(),
                    null);
        } else if (path instanceof AccessPath.KeyQuery query) {
            return new AccessPath.KeyQuery(query.table(), open(query.range()), query.ascending());
        } else if (path instanceof AccessPath.IndexQuery query) {
            return new AccessPath.IndexQuery(
                    query.table(), query.index(), open(query.range()), query.ascending(), query.fetchesItems());
        }
        return path instanceof AccessPath.FanOut fanOut
                ? new AccessPath.FanOut(
                        fanOut.branches().stream().map(this::open).toList(), fanOut.merged())
                : path;
    }

    private List<ColumnRange.End> open(List<ColumnRange.End> ends) {
        return ends.stream()
                .filter(end -> !noteFailed(end.cuts().stream().flatMap(cut -> cut.values().stream())))
                .toList();
    }

    private QueryRange open(QueryRange range) {
        return noteFailed(range.scalars().skip(range.values().size()))
                ? new QueryRange(range.partition(), range.further(), null)
                : range;
    }

    /** Returns whether one of the bounds fails. */
    private boolean noteFailed(Stream<Scalar> bounds) {
        return failed.addAll(bounds.filter(bound -> bound.has(FailedBounds::isOuterValue) && fails(bound))
                .toList());
    }

    /** A join hands over a value that has failed already. */
    private boolean isOfJoin(Scalar bound) {
        return bound.has(part -> isOuterValue(part) && fails(part));
    }

    private static boolean isOuterValue(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                && (call.function() == LookedUp.VALUE || call.function() instanceof LookedUp.OfSubquery);
    }

    /** A subquery that has failed cannot run again, so its failure ends the statement. */
    private void runSubqueries(Scalar scalar) {
        if (scalar instanceof Scalar.Call call && call.function() instanceof LookedUp.OfSubquery) {
            call.evaluate(Row.EMPTY, arguments);
        } else if (scalar instanceof Scalar.Call call) {
            call.operands().forEach(this::runSubqueries);
        }
    }

    private boolean fails(Scalar bound) {
        if (bound.has(part ->
                part instanceof Scalar.Call call && call.function().isConditional() && LookedUp.hasSubquery(call))) {
            // Only the bound itself knows which of its subqueries may run.
            return false;
        }
        runSubqueries(bound);
        try {
            bound.evaluate(Row.EMPTY, arguments);
            return false;
        } catch (QueryException failure) {
            if (failure.isOfValue()) {
                return true;
            }
            throw failure;
        }
    }
}
