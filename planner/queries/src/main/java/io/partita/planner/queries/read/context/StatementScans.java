package io.partita.planner.queries.read.context;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.plans.path.ScanRefusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The scans of one statement that may only run because they cost little. Safe to share between threads. */
public final class StatementScans {
    private final UnaryOperator<SqlTable> latest;
    private final Consumer<String> doubts;
    private final Map<String, Long> scanned;
    private final ScanQuota ofStatement;

    private volatile boolean limited;
    private volatile @Nullable ScanBound ofTotal;

    /** Made when it is first needed, because most statements do not scan. */
    private @Nullable Map<String, ScanQuota> quotas;

    /**
     * The scans of a statement that begins.
     *
     * @param limitUnits what they may cost together
     * @param latest a table as it was described last
     * @param doubts hears of a table of which a read had far more items than expected
     * @param scanned the bytes that the last scan of each table or index has shown, for all statements
     */
    public StatementScans(
            double limitUnits, UnaryOperator<SqlTable> latest, Consumer<String> doubts, Map<String, Long> scanned) {
        this.scanned = scanned;
        this.doubts = doubts;
        this.latest = latest;
        this.ofStatement = new ScanQuota(limitUnits);
    }

    /** The same limits, for a statement of which nothing has begun. */
    public StatementScans afresh() {
        return new StatementScans(ofStatement.limit(), latest, doubts, scanned);
    }

    /** The bytes that the last such scan has shown, or 0. Amazon describes the size of a table only about every six hours. */
    public long lastBytes(SegmentedScan scan) {
        return scanned.getOrDefault(scan.table().name() + "/" + scan.index(), 0L);
    }

    public void noteBytes(SegmentedScan scan, long bytes) {
        scanned.put(scan.table().name() + "/" + scan.index(), bytes);
    }

    public void doubt(SqlTable table) {
        doubts.accept(table.name());
    }

    /** Whether one of them will be stopped if it meets more than is expected, so that nothing is written before it ends. */
    public boolean mayBeStopped() {
        return limited;
    }

    void letPassLimited() {
        limited = true;
    }

    /** From now on the reads by key count too, because this scan may run only while the statement is cheap. */
    void judgeTotal(SegmentedScan scan) {
        if (ofTotal == null) {
            ofTotal = new ScanBound(ofStatement, ScanRefusal.byLimit(scan, ofStatement.limit()));
        }
    }

    /** What all reads by key of a table count for, up to so many units. */
    ScanQuota ofKeys(SqlTable table, double most) {
        return quota("keys of " + table.name(), most);
    }

    private synchronized ScanQuota quota(String name, double limit) {
        if (quotas == null) {
            quotas = new HashMap<>();
        }
        return quotas.computeIfAbsent(name, absent -> new ScanQuota(limit));
    }

    double left() {
        return ofStatement.left();
    }

    /** What bounds the reads by key, or null if nothing does. */
    @Nullable
    ScanBound ofTotal() {
        return ofTotal;
    }

    /** A table as it was described last. */
    public SqlTable latest(SqlTable planned) {
        return latest.apply(planned);
    }

    public ScanCost cost(SegmentedScan scan, boolean consistent) {
        return ScanCost.of(scan, latest.apply(scan.table()), consistent);
    }

    /** What bounds a scan: the statement's quota, and that of a table with provisioned capacity; the smaller one first. */
    List<ScanBound> bounds(SegmentedScan scan, ScanCost cost) {
        List<ScanBound> bounds = new ArrayList<>();
        Double minute = cost.minute();
        if (minute != null) {
            ScanQuota ofTable = quota("capacity of " + ScanRefusal.what(scan), minute);
            bounds.add(new ScanBound(ofTable, ScanRefusal.byCapacity(scan, minute)));
        }
        bounds.add(new ScanBound(ofStatement, ScanRefusal.byLimit(scan, ofStatement.limit())));
        bounds.sort(Comparator.comparingDouble(bound -> bound.quota().limit()));
        return bounds;
    }
}
