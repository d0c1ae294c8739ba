package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.GeneratedSeries;

/**
 * What the planner expects where no statistics tell. The items of a query or range follow three rules:
 *
 * <ul>
 *   <li>A table or index of n items whose item collections were not probed has √n of them with √n items each, and at least {@value #SMALLEST_COLLECTION}.
 *   <li>Of an item collection, a value, two bounds or a prefix keep one item in {@value #NARROW_RANGE}, and one bound keeps one in {@value #WIDE_RANGE}.
 *   <li>Of a whole ordered key, two bounds or a prefix keep one in {@value #BOUNDED_KEY}.
 * </ul>
 */
public final class Guesses {
    /** The rows of a group whose keys no sample knows. */
    public static final double ROWS_OF_GROUP = 10;

    /** The share of the rows that pass a condition on groups, or on several tables. */
    public static final double QUALIFYING_SHARE = 0.25;

    /** The number of the steps of a recursion, and the rows that each of them reads of the step before. */
    public static final double RECURSION = 10;

    /** The rows that a stage returns. They are few, so that joins look up their partners. */
    public static final double STAGE_ROWS = 10;

    public static final double CHANGE_RECORDS = 10_000;
    public static final double CATALOG_ROWS = 100;
    public static final int WIDE_RANGE = 3;
    public static final int BOUNDED_KEY = 100;
    private static final int SMALLEST_COLLECTION = 10;
    private static final int NARROW_RANGE = 10;

    private Guesses() {}

    public static double of(AccessTarget target, QueryRange range) {
        double collection = collection(target)
                / Math.pow(NARROW_RANGE, range.sortPrefix(target.key()).size());
        if (range.sort() instanceof QueryRange.Compare compare) {
            boolean isEqual = compare.comparator() == Comparator.EQUAL;
            return isEqual && target.index() == null
                    ? 1
                    : Math.ceil(collection / (isEqual ? NARROW_RANGE : WIDE_RANGE));
        } else if (range.sort() instanceof QueryRange.Times times) {
            boolean isBounded = times.low() != null && times.high() != null;
            return isBounded && times.low().equals(times.high()) && target.index() == null
                    ? 1
                    : Math.ceil(collection / (isBounded ? NARROW_RANGE : WIDE_RANGE));
        }
        return Math.ceil(range.sort() == null ? collection : collection / NARROW_RANGE);
    }

    /** Of each combination of its equal values. */
    public static double of(AccessTarget target, ColumnRange range) {
        boolean isOfCollection = range.reach() == Reach.EQUALITY;
        double items = isOfCollection ? collection(target) : target.size().items();
        items /= Math.pow(NARROW_RANGE, range.equal().size() - (isOfCollection ? 1 : 0));
        if (!range.lows().isEmpty() && !range.highs().isEmpty()) {
            items /= isOfCollection ? NARROW_RANGE : BOUNDED_KEY;
        } else if (range.width() > range.equal().size()) {
            items /= WIDE_RANGE;
        }
        return Math.max(1, Math.ceil(items));
    }

    /** The rows that UNNEST makes of an array or a series. */
    public static double elements(Scalar collection) {
        return GeneratedSeries.size(collection, Estimate.SPREAD_VALUES);
    }

    private static double collection(AccessTarget target) {
        Double probed = target.table().collections().of(target.index());
        return probed == null
                ? Math.max(SMALLEST_COLLECTION, Math.ceil(Math.sqrt((double)
                        target.size().items())))
                : probed;
    }
}
