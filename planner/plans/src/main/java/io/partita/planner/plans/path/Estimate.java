package io.partita.planner.plans.path;

import java.util.List;

/**
 * What reading is expected to cost. Read units decide, then round trips.
 *
 * @param readUnits by the arithmetic of the service
 * @param roundTrips requests one after another; parallel ones count once
 * @param items the entries and items that are read
 * @param rows that come back from the store
 */
public record Estimate(double readUnits, double roundTrips, double items, double rows, Cardinality cardinality)
        implements Comparable<Estimate> {
    public static final Estimate NOTHING = new Estimate(0, 0, 0, 0, Cardinality.NOTHING);

    /** So many elements are expected of a list of which nothing else is known. */
    public static final int SPREAD_VALUES = 10;

    private static final int MANY_ITEMS = 1_000;
    private static final int DISCARDING = 50;

    /** Whether a read discards nearly all of many items, and so deserves an index. */
    public static boolean isWasteful(double items, double kept) {
        return items >= MANY_ITEMS && kept * DISCARDING <= items;
    }

    @Override
    public int compareTo(Estimate other) {
        int byUnits = Double.compare(readUnits, other.readUnits);
        return byUnits != 0 ? byUnits : Double.compare(roundTrips, other.roundTrips);
    }

    /** Of reading all of them at once. */
    public static Estimate together(List<Estimate> parts) {
        return new Estimate(
                parts.stream().mapToDouble(Estimate::readUnits).sum(),
                parts.stream().mapToDouble(Estimate::roundTrips).max().orElse(0),
                parts.stream().mapToDouble(Estimate::items).sum(),
                parts.stream().mapToDouble(Estimate::rows).sum(),
                Cardinality.together(parts.stream().map(Estimate::cardinality).toList()));
    }
}
