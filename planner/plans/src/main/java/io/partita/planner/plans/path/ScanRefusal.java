package io.partita.planner.plans.path;

import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import java.util.Locale;

/**
 * The message that refuses a scan: what would be read, what may be, and what to type to read it nevertheless.
 *
 * @param limit what the scan is above, as the message has it
 * @param extent how much of the table or index is read, in words
 */
public record ScanRefusal(SegmentedScan scan, String limit, String extent) {
    /** What the line with the driver's cures begins with. */
    public static final String CURE = "to read it:";

    /** Begins the advice about an index that would serve but may lack items. A refusal repeats such advice. */
    public static final String UNUSED_INDEX = "it does not use the index ";

    /** Above it, half a unit is of no interest. */
    private static final double EXACT = 10;

    private static final String ALL = "all of ";
    private static final long MIRRORED_BYTES = 1 << 20;

    /** Of scans that may cost so much together. */
    public static ScanRefusal byLimit(SegmentedScan scan, double limit) {
        return new ScanRefusal(scan, "the limit is " + figure(limit) + " (scanLimitUnits)", ALL);
    }

    /** Of a table that has so many units for a minute. */
    public static ScanRefusal byCapacity(SegmentedScan scan, double minute) {
        return new ScanRefusal(scan, "the limit is " + figure(minute) + ", what is provisioned for a minute", ALL);
    }

    /** The same of a range of what the scan reads. */
    public ScanRefusal ofRange() {
        return new ScanRefusal(scan, limit, "a wide range of ");
    }

    /**
     * What would be read, and the limit.
     *
     * @param others read units of the scans beside it that count for the same limit
     */
    public String reason(double units, double others) {
        String beside = others > 0 ? " beside " + figure(others) + " of other scans" : "";
        return extent + what(scan) + ", about " + units(units) + beside + "; " + limit;
    }

    /** The message that refuses a scan for a {@link #reason}. */
    public String message(String reason) {
        return "the statement would read " + reason
                + "\n"
                + CURE + " scanPolicy=allow in the URL, the hint /*+ SCAN(allow) */ after the first word, or ALTER"
                + " TABLE "
                + PathText.quoted(scan.table().name())
                + " SET (scan = 'allow'); EXPLAIN shows what would avoid it";
    }

    /** The same for a query at an endpoint that bills its reads. A mirror pays only for a large table. */
    public String ofReport(String reason) {
        return scan.table().description().size().bytes() < MIRRORED_BYTES
                ? message(reason)
                : message(reason
                        + "\nreports on a mirror cost the table nothing: partita server --mirror URL --mirror-table "
                        + scan.table().name());
    }

    /** What a scan and the reads by key of its statement would cost together, and the limit. */
    public String total(String comparison, double units) {
        return what(scan) + " and further items by their keys, together " + comparison + " " + units(units) + "; "
                + limit;
    }

    /** The same message for a statement that met more than was expected. */
    public String after(double units) {
        return message(extent + what(scan) + ", more than " + units(units) + "; " + limit);
    }

    /** What a scan reads: {@code table "orders"}. */
    public static String what(SegmentedScan scan) {
        String table = "table \"" + scan.table().name() + "\"";
        return scan.index() == null ? table : "index \"" + scan.index() + "\" of " + table;
    }

    /** Read units without needless digits: {@code 0.5 read units}, {@code 12,346 read units}. */
    public static String units(double units) {
        return PathText.units(units < EXACT ? units : Math.rint(units));
    }

    private static String figure(double units) {
        return String.format(Locale.ROOT, "%,.0f", units);
    }
}
