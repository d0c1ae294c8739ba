package io.partita.planner.statements.inspect.forecast;

import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.CostModel;

/**
 * What one branch of an access path reads if nothing ends it early.
 *
 * @param parts the keys, item collections or segments, each of which is rounded up to a read unit
 * @param isLookup whether each item is such a part, and may be absent
 */
record BranchExtent(AccessTarget target, Amount parts, Amount items, boolean isLookup, boolean fetchesItems) {

    /** The cost of reading so many of its items, without that of fetching them. */
    Amount units(Amount read, CostModel cost) {
        double smallest = cost.range(target, 0);
        if (isLookup) {
            double each = cost.lookups(target.size(), 1);
            return read.times(new Amount(smallest, each, each));
        }

        Amount together = read.map(some -> cost.range(target, some));
        return parts.most() == 0
                ? Amount.ZERO
                : new Amount(
                        Math.max(together.least(), parts.least() * smallest),
                        cost.ranges(target, read.expected(), parts.expected()),
                        together.most() + (parts.most() - 1) * smallest);
    }
}
