package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.path.RangeBounds;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Watches a range of an ordered key, whose width shows only as it is read. A narrow range passes under every limit, and a wide
 * one counts as a scan. It never counts for more than a scan of its table, so ordering a table does not refuse a statement.
 */
public final class RangeGate implements ReadGate {
    private static final int NARROW_ITEMS = 1_000;
    private static final double NARROW_UNITS = 100;

    /** An entry and its item are two reads. Beyond so many for each item, the known size of the table is out of date. */
    private static final int READS_OF_AN_ITEM = 3;

    /** A wide range is sure of its cost if at most so many entries lie on each side of it. */
    private static final int OUTSIDE_ITEMS = 100;

    private final TableAccess access;
    private final ReadContext context;
    private final int previewItems;

    /** Empty while the range is narrow. */
    private volatile List<ScanBound> bounds = List.of();

    /** How many items the statement takes if the range has them; 0 if it may stop earlier. */
    private double sureItems;

    private long itemsRead;
    private double consumed;
    private double counted;

    /** @param bounded whether the statement returns a limited number of rows, so that it may read as much as a preview */
    public RangeGate(TableAccess access, boolean bounded, ReadContext context) {
        this.access = access;
        this.context = context;
        this.previewItems = bounded ? context.options().scanPreviewItems() : 0;
    }

    /**
     * The gate of a range that begins, or null if scans are allowed.
     *
     * @throws io.partita.planner.values.error.QueryException SCAN_REFUSED if the range is sure to cost too much
     */
    static @Nullable RangeGate open(TableAccess access, Demand demand, ReadContext context) {
        ScanPolicy policy = context.scanPolicy(access);
        if (policy == ScanPolicy.ALLOW) {
            return null;
        }
        RangeGate gate = new RangeGate(access, demand.bounded(), context);
        if (policy == ScanPolicy.REJECT) {
            context.scans().letPassLimited();
        }
        boolean isSure = demand.isAll()
                || (demand.items() == demand.expected() && context.execution().maxRows() == 0);
        if (isSure && demand.items() > NARROW_ITEMS) {
            gate.sureItems = (double) demand.items();
            if (access.path().spansAll()) {
                gate.refusal(gate.sureItems).ifPresent(refusing -> refusing.pass(context));
            }
        }
        return gate;
    }

    /** A gate that refuses the range if it has to read so many items, or all that there are. */
    public Optional<ScanGate> refusal(double leastItems) {
        ScanCost whole = cost(scan());
        double items = Math.min(leastItems, whole.items());
        double units = Math.min(
                whole.units() * items / Math.max(1, whole.items()),
                context.scanOfTable(access).units());
        if (!isLimited(items, units)) {
            return Optional.empty();
        }
        return limits().stream()
                .filter(bound -> units > bound.quota().limit())
                .findFirst()
                .map(bound -> ScanGate.refusing(bound.refusal(), bound.refusal().reason(units, 0)));
    }

    /** Whether a range of this width counts towards the limit. */
    public boolean isLimited(double items, double units) {
        return isWide(items, units) && context.scanPolicy(access) == ScanPolicy.REJECT;
    }

    private boolean isWide(double items, double units) {
        return items > previewItems && (items > NARROW_ITEMS || units > NARROW_UNITS);
    }

    @Override
    public void checkLeft() {
        bounds.forEach(ScanBound::checkLeft);
    }

    @Override
    public synchronized void take(double readUnits, long items, Execution execution) {
        itemsRead += items;
        consumed += readUnits * context.countedShare(access);
        if (!isWide((double) itemsRead, consumed)
                || (context.scanPolicy(access) == ScanPolicy.AUTO
                        && consumed <= context.options().scanLimitUnits())) {
            return;
        }
        execution.warn(
                new Execution.Warning(Execution.Warning.SCAN, "reads a wide range of " + ScanRefusal.what(scan())));
        if (bounds.isEmpty() && context.scanPolicy(access) == ScanPolicy.REJECT) {
            refuseIfNearlyAll();
            bounds = limits();
            context.scans().judgeTotal(scan());
        }
        ScanCost table = context.scanOfTable(access);
        double due =
                (double) itemsRead > READS_OF_AN_ITEM * table.items() ? consumed : Math.min(consumed, table.units());
        double more = due - counted;
        bounds.forEach(bound -> bound.quota().take(more));
        counted = due;
    }

    /** A bound such as {@code id > 0} excludes next to nothing. Two short reads show that, long before the range reaches the limit. */
    private void refuseIfNearlyAll() {
        Optional<ScanGate> refusal = refusal(Math.min(sureItems, cost(scan()).items() - 2 * OUTSIDE_ITEMS));
        if (refusal.isEmpty()
                || !(access.path() instanceof AccessPath.KeyRange path)
                || path.key().hasBuckets()) {
            return;
        }
        List<OrderedRange> ranges = RangeBounds.of(path, context.arguments());
        if (ranges.size() == 1
                && isShort(OrderedRange.Bound.FIRST, ranges.get(0).from())
                && isShort(ranges.get(0).to(), OrderedRange.Bound.LAST)) {
            refusal.get().pass(context);
        }
    }

    private boolean isShort(OrderedRange.Bound from, OrderedRange.Bound to) {
        SegmentedScan whole = scan();
        ReadOptions options = ReadOptions.DEFAULT
                .withLimit(OUTSIDE_ITEMS)
                .withProjection(
                        ReadPaths.keysOf(whole.table().definition().key()).projection());
        return new MeteredStore(context.store(), context.execution(), 0)
                        .scan(ScanRequest.of(
                                whole.table().name(), whole.index(), new OrderedRange(from, to, true), options))
                        .lastKey()
                == null;
    }

    /** Under a low limit, a page still has room for a narrow range. */
    @Override
    public double left() {
        if (context.scanPolicy(access) != ScanPolicy.REJECT) {
            return Double.MAX_VALUE;
        }
        double left = context.scans().left();
        if (left < NARROW_UNITS) {
            ScanCost whole = cost(scan());
            left = Math.max(left, Math.min(NARROW_UNITS, whole.units() * NARROW_ITEMS / Math.max(1, whole.items())));
        }
        return left / context.countedShare(access);
    }

    private List<ScanBound> limits() {
        return context.scans().bounds(scan(), cost(scan())).stream()
                .map(bound -> new ScanBound(bound.quota(), bound.refusal().ofRange()))
                .toList();
    }

    /** The scan of what the range is a part of. */
    private SegmentedScan scan() {
        AccessPath.Target target = access.path().targets().get(0);
        return new SegmentedScan(target.table(), target.index(), 0, false);
    }

    private ScanCost cost(SegmentedScan scan) {
        return context.scans().cost(scan, scan.index() == null && context.asksForConsistency(access));
    }
}
