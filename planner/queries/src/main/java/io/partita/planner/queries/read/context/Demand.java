package io.partita.planner.queries.read.context;

/**
 * How much a statement asks of an access.
 *
 * @param items how many items will be taken at most, if each that is found counts; {@link Long#MAX_VALUE} for all
 * @param bounded whether the statement returns a limited number of rows, so that a scan may be a preview
 * @param waitsForEnd whether no row of the result is known before the last item has been read
 * @param likely how many items will probably be taken, where that is not certain; 0 if there is no guess
 */
public record Demand(long items, boolean bounded, boolean waitsForEnd, long likely) {
    public static final Demand ALL = new Demand(Long.MAX_VALUE, false, false);
    private static final long UNKNOWN = Long.MAX_VALUE - 1;

    /** A first page has so many more items, for those at the ends of a range and the one that ends a run. */
    private static final int SPARE_ITEMS = 2;

    public Demand(long items, boolean bounded, boolean waitsForEnd) {
        this(items, bounded, waitsForEnd, 0);
    }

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
        return isAll() ? this : new Demand(UNKNOWN, bounded, waitsForEnd, likely);
    }

    /** An unknown number of items, even if all rows are wanted, so that pages begin small. */
    public Demand pageByPage() {
        return new Demand(UNKNOWN, bounded, waitsForEnd);
    }

    /** The same where the wanted rows probably take about one item each. */
    public Demand ofAboutAsManyItems() {
        return isAll() ? this : new Demand(UNKNOWN, bounded, waitsForEnd, expected());
    }

    /** How many items will be taken, certainly or probably; 0 for all or an unknown number. */
    public int expected() {
        return (int) (items < Integer.MAX_VALUE - SPARE_ITEMS ? items : likely);
    }

    /** The size of a first page that probably suffices, or 0. */
    public int firstPage() {
        return expected() == 0 ? 0 : expected() + SPARE_ITEMS;
    }

    public boolean isAll() {
        return items == Long.MAX_VALUE;
    }
}
