package io.partita.planner.execute.read;

/**
 * How much a statement asks of an access.
 *
 * @param items how many items will be taken at most, if each that is found counts; {@link Long#MAX_VALUE} for all
 * @param bounded whether the statement returns a limited number of rows, so that a scan may be a preview
 * @param waitsForEnd whether no row of the result is known before the last item has been read
 */
public record Demand(long items, boolean bounded, boolean waitsForEnd) {
    public static final Demand ALL = new Demand(Long.MAX_VALUE, false, false);
    private static final long UNKNOWN = Long.MAX_VALUE - 1;

    /** At most so many rows; none of the bounds that were there before is lifted. */
    public Demand atMost(long rows) {
        return new Demand(Math.min(items, rows), true, false);
    }

    /** All items, because they are sorted, counted or made distinct before the bound applies. */
    public Demand ofAllItems() {
        return new Demand(Long.MAX_VALUE, bounded, true);
    }

    /**
     * Who knows how many: the rows that are wanted may take any number of items, so nothing is read long before it is
     * asked for.
     */
    public Demand ofUnknownItems() {
        return isAll() ? this : new Demand(UNKNOWN, bounded, waitsForEnd);
    }

    public boolean isAll() {
        return items == Long.MAX_VALUE;
    }
}
