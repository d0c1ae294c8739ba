package io.partita.planner.queries.read.context;

import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The scan policy's word on one scan, before its first request and before each that follows: the statement's hint goes
 * before the table's policy, and that before the session's. Safe to share between threads.
 */
public final class ScanGate implements ReadGate {
    private static final double UNITS_OF_A_PAGE = 10;
    private static final double SHARE_OF_A_PAGE = 0.05;
    private static final long UNKNOWN_BYTES = 512;

    /** The items, and the read units, of one batch of key lookups. A scan within both is not worth a warning. */
    private static final int TINY = BatchGetRequest.MAX_KEYS;

    /** When a scan gives its warning. */
    private enum Warns {
        NEVER,
        AT_ONCE,
        /** The size of a table can be hours old, so a small estimate is checked against the actual reads. */
        UNLESS_TINY
    }

    private record Refused(ScanRefusal words, String reason) {}

    private final String verdict;
    private final @Nullable Refused refusal;
    private final Warns warns;
    private final PageSize.@Nullable Preview preview;
    private final List<ScanBound> bounds;

    /** The share of the consumed units that counts.  */
    private final double counted;

    private final AtomicLong itemsRead = new AtomicLong();

    private ScanGate(
            String verdict,
            @Nullable Refused refusal,
            Warns warns,
            PageSize.@Nullable Preview preview,
            List<ScanBound> bounds) {
        this(verdict, refusal, warns, preview, bounds, 1);
    }

    private ScanGate(
            String verdict,
            @Nullable Refused refusal,
            Warns warns,
            PageSize.@Nullable Preview preview,
            List<ScanBound> bounds,
            double counted) {
        this.counted = counted;
        this.verdict = verdict;
        this.refusal = refusal;
        this.warns = warns;
        this.preview = preview;
        this.bounds = bounds;
    }

    /**
     * Asks the policy, and reserves what the scan is expected to cost if that is limited.
     *
     * @param bounded whether the statement returns a limited number of rows, so that the scan may be a preview
     * @param leastItems what the statement needs of the scan in any case
     */
    public static ScanGate of(
            TableAccess access, SegmentedScan scan, boolean bounded, double leastItems, ReadContext context) {
        SessionOptions options = context.options();
        ScanPolicy policy = context.scanPolicy(access);
        String what = ScanRefusal.what(scan);
        if (policy == ScanPolicy.ALLOW) {
            return new ScanGate("scans of " + what + " are allowed", null, Warns.NEVER, null, List.of());
        }
        StatementScans scans = context.scans();
        boolean isConsistent = context.isConsistent(access, index(scan));
        boolean isAskedFor = context.asksForConsistency(access);
        ScanCost cost = scans.cost(scan, isConsistent && isAskedFor);
        String units = ScanRefusal.units(cost.units());
        Warns warns = policy == ScanPolicy.WARN || cost.units() > TINY ? Warns.AT_ONCE : Warns.UNLESS_TINY;
        if (policy != ScanPolicy.REJECT) {
            boolean isQuiet = policy == ScanPolicy.AUTO && cost.units() <= options.scanLimitUnits();
            return new ScanGate(
                    "reads all of " + what + ", about " + units, null, isQuiet ? Warns.NEVER : warns, null, List.of());
        }
        List<ScanBound> bounds = scans.bounds(scan, cost);
        for (ScanBound bound : bounds) {
            if (!bound.quota().admits(cost.units())) {
                String reason =
                        bound.refusal().reason(cost.units(), bound.quota().committed())
                                + access.advice().stream()
                                        .filter(advice -> advice.startsWith(ScanRefusal.UNUSED_INDEX))
                                        .map(advice -> "; " + advice)
                                        .findFirst()
                                        .orElse("");

                int items = options.scanPreviewItems();
                if (!bounded || items <= 0) {
                    return refusing(bound.refusal(), reason);
                }
                return leastItems <= items
                        ? preview(what, items, bound.refusal().message(reason))
                        : refusing(
                                bound.refusal(),
                                reason + "; a preview of " + items
                                        + " items (scanPreviewItems) cannot answer it, because "
                                        + (leastItems < cost.items()
                                                ? "it skips or returns more rows"
                                                : "it needs every item, as sorting and grouping do"));
            }
        }
        bounds.forEach(bound -> bound.quota().reserve(cost.units(), bounded));

        String limit = bounds.get(0).refusal().limit();
        return new ScanGate(
                "scans " + what + ", up to about " + units + "; " + limit,
                null,
                warns,
                null,
                bounds,
                context.countedShare(access));
    }

    /** A gate that lets nothing pass. */
    public static ScanGate refusing(ScanRefusal refusal, String reason) {
        return new ScanGate("would read " + reason, new Refused(refusal, reason), Warns.NEVER, null, List.of());
    }

    /** A scan that is none, because the store knows how many items there are. */
    public static ScanGate ofCount(SegmentedScan scan) {
        return new ScanGate(
                "the store keeps the number of items of " + ScanRefusal.what(scan), null, Warns.NEVER, null, List.of());
    }

    private static ScanGate preview(String what, int items, String refusal) {
        PageSize.Preview preview = new PageSize.Preview(
                items,
                evaluated -> new QueryException(
                        QueryErrorCode.SCAN_REFUSED,
                        "the first " + evaluated + " items of " + what
                                + " did not hold enough rows, and a scan that is a preview may evaluate no more"
                                + " (scanPreviewItems); " + refusal));
        return new ScanGate("reads up to " + items + " items of " + what, null, Warns.AT_ONCE, preview, List.of());
    }

    /** The index that a scan reads, or null for the table. */
    public static @Nullable IndexDefinition index(SegmentedScan scan) {
        String index = scan.index();
        return index == null ? null : Branch.index(scan.table(), index);
    }

    /** What the policy says, in words. */
    public String verdict() {
        return verdict;
    }

    public boolean refuses() {
        return refusal != null;
    }

    /** Whether the scan passes because of its cost, so that all reads of its statement count. */
    public boolean judgesTotal() {
        return !bounds.isEmpty();
    }

    /** Whether the scan passes, and is stopped if it meets more than was expected. */
    public boolean mayStop() {
        return refusal == null && (preview != null || !bounds.isEmpty());
    }

    /**
     * Lets the scan of a statement pass, or refuses it.
     *
     * @throws QueryException SCAN_REFUSED
     */
    public void pass(ReadContext context) {
        if (refusal != null) {
            boolean isReportAtAmazon =
                    !context.isOfWrite() && !context.store().capabilities().hasEngine();
            throw new QueryException(
                    QueryErrorCode.SCAN_REFUSED,
                    isReportAtAmazon ? refusal.words.ofReport(refusal.reason) : refusal.words.message(refusal.reason));
        } else if (mayStop()) {
            context.scans().letPassLimited();
        }
        if (judgesTotal()) {
            context.scans().judgeTotal(bounds.get(0).refusal().scan());
        }
    }

    /** The same, with a warning unless scans are allowed or this one may be tiny. */
    public void begin(ReadContext context) {
        pass(context);
        if (warns == Warns.AT_ONCE) {
            context.execution().warn(new Warning(Warning.SCAN, verdict));
        }
    }

    /** The bound that a preview must keep, or null if the scan may read everything. */
    public PageSize.@Nullable Preview preview() {
        return preview;
    }

    @Override
    public void checkLeft() {
        bounds.forEach(ScanBound::checkLeft);
    }

    /** Takes note of what a request has consumed, and warns once the scan turns out not to be tiny. */
    @Override
    public void take(double readUnits, long items, Execution execution) {
        bounds.forEach(bound -> bound.quota().take(readUnits * counted));
        if (warns == Warns.UNLESS_TINY
                && (itemsRead.addAndGet(items) > TINY
                        || bounds.stream().anyMatch(bound -> bound.quota().taken() > TINY))) {
            execution.warn(new Warning(Warning.SCAN, verdict));
        }
    }

    /**
     * The fewest items that a page should have, so that what is rounded up of each does not come to much beside the limit; 0 if
     * there is none.
     *
     * @param averageBytes of an item, or 0 if it is not known
     */
    public long leastItemsOfAPage(long averageBytes, boolean consistent) {
        if (bounds.isEmpty()) {
            return 0;
        }
        double units = Math.min(UNITS_OF_A_PAGE, left() * SHARE_OF_A_PAGE);
        return (long) (units * AccessRead.bytesOfAUnit(consistent) / (averageBytes > 0 ? averageBytes : UNKNOWN_BYTES));
    }

    @Override
    public double left() {
        return bounds.stream()
                .mapToDouble(bound -> bound.quota().left() / counted)
                .min()
                .orElse(Double.MAX_VALUE);
    }
}
