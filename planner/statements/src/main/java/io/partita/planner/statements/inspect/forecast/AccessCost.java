package io.partita.planner.statements.inspect.forecast;

import io.partita.planner.plans.TableAccess;

/**
 * What a table access costs, all of its runs together.
 *
 * @param units read units
 * @param items that the store evaluates
 * @param rows that pass the filter and the remainder
 * @param isKept whether its rows are kept after the first run, so that further runs are free
 */
public record AccessCost(
        TableAccess access, Amount units, double roundTrips, Amount items, Amount rows, double runs, boolean isKept) {

    /** The cost of several runs, of which so many share their round trips. */
    AccessCost times(Amount repeats, int together) {
        Amount paid = isKept ? repeats.atMost(Amount.ONE) : repeats;
        return new AccessCost(
                access,
                units.times(paid),
                roundTrips * Math.ceil(paid.expected() / together),
                items.times(paid),
                rows.times(paid),
                runs * paid.expected(),
                isKept);
    }

    AccessCost kept() {
        return new AccessCost(access, units, roundTrips, items, rows, runs, true);
    }
}
