package io.partita.planner.plans.path;

import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.TableDescription.Size;

/**
 * Turns numbers of items into read units and round trips, by the arithmetic of the service: an eventually consistent read takes half a
 * unit for each 4 KB, a strongly consistent one a whole unit; a query or scan adds up what it reads, a lookup rounds
 * each item up. A page has 1 MB.
 */
public final class CostModel {
    /** Without statistics, a condition is assumed to keep one row in so many. */
    public static final int FILTER = 10;

    /** Assumed of an item of a table that is empty, or was when the store counted. */
    private static final int UNKNOWN_ITEM_BYTES = 512;

    private static final int UNIT_BYTES = 4096;
    private static final int PAGE_BYTES = 1 << 20;

    private final double unit;

    /** @param consistent whether reads are strongly consistent */
    public CostModel(boolean consistent) {
        this.unit = consistent ? 1 : 0.5;
    }

    /** The units of reading so many items by their primary keys. */
    public double lookups(Size table, double keys) {
        return Math.ceil(keys) * unitsOf(itemBytes(table));
    }

    /** The units of reading so many items that lie next to each other. */
    public double range(AccessTarget target, double items) {
        return unitsOf(items * itemBytes(target.size()));
    }

    /** The same if they are spread evenly over some ranges. */
    public double ranges(AccessTarget target, double items, double ranges) {
        double count = Math.max(1, ranges);
        return count * range(target, items / count);
    }

    /** The requests of reading so many entries one after another, and perhaps each of their items. */
    public static double roundTrips(AccessTarget target, double items, boolean fetches) {
        return Math.max(1, Math.ceil(items * itemBytes(target.size()) / PAGE_BYTES))
                + (fetches ? Math.max(1, Math.ceil(items / BatchGetRequest.MAX_KEYS)) : 0);
    }

    private double unitsOf(double bytes) {
        return Math.max(1, Math.ceil(bytes / UNIT_BYTES)) * unit;
    }

    /** The size of an average item. */
    public static double itemBytes(Size size) {
        return size.items() == 0 ? UNKNOWN_ITEM_BYTES : Math.max(1, (double) size.bytes() / size.items());
    }

    public static double itemsOfAPage(Size size) {
        return Math.ceil(PAGE_BYTES / itemBytes(size));
    }
}
