package io.partita.planner.plans;

import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What hints in the statement say, where they go before the session's options.
 *
 * @param scanPolicy null if the statement does not say; the table's own policy is settled by the planner into this
 * @param segments 0 if the statement does not say
 * @param maxReadUnits 0 if the statement does not say
 * @param only the one segment that is read, or null for all items
 * @param pinsPath whether the statement restricts the choice of its path, so that a new index would not serve it
 * @param alias what the statement calls the table, for EXPLAIN; or null
 * @param trusted the rules of a view on which the path relies, for EXPLAIN
 * @param readsEntries whether FROM names the index, so that the statement asks for its entries and not for the items of the table
 * @param givesOrder whether the statement relies on the order of the path
 */
public record AccessHints(
        @Nullable ScanPolicy scanPolicy,
        int segments,
        double maxReadUnits,
        @Nullable Segment only,
        boolean pinsPath,
        @Nullable String alias,
        List<Scalar> trusted,
        boolean readsEntries,
        boolean givesOrder) {
    public static final AccessHints NONE = new AccessHints(null, 0, 0);

    /** Hints for all items. */
    public AccessHints(@Nullable ScanPolicy scanPolicy, int segments, double maxReadUnits) {
        this(scanPolicy, segments, maxReadUnits, null, false, null, List.of());
    }

    /** Hints for the items of a table. */
    public AccessHints(
            @Nullable ScanPolicy scanPolicy,
            int segments,
            double maxReadUnits,
            @Nullable Segment only,
            boolean pinsPath,
            @Nullable String alias,
            List<Scalar> trusted) {
        this(scanPolicy, segments, maxReadUnits, only, pinsPath, alias, trusted, false, false);
    }

    /** The same for an index that FROM names. */
    public AccessHints ofEntries() {
        return new AccessHints(scanPolicy, segments, maxReadUnits, only, true, alias, trusted, true, givesOrder);
    }

    /** One segment of a scan, numbered from 0. */
    public record Segment(int number, int of) {}

    public AccessHints withScanPolicy(ScanPolicy policy) {
        return new AccessHints(
                policy, segments, maxReadUnits, only, pinsPath, alias, trusted, readsEntries, givesOrder);
    }

    public AccessHints givingOrder(boolean value) {
        return value == givesOrder
                ? this
                : new AccessHints(
                        scanPolicy, segments, maxReadUnits, only, pinsPath, alias, trusted, readsEntries, value);
    }

    public AccessHints trusting(List<Scalar> rules) {
        return rules.equals(trusted)
                ? this
                : new AccessHints(
                        scanPolicy, segments, maxReadUnits, only, pinsPath, alias, rules, readsEntries, givesOrder);
    }
}
