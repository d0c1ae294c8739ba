package io.partita.pgwire.setting;

import io.partita.jdbc.open.ConnectionProperty;
import io.partita.pgwire.frame.ErrorResponse;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.WorkLimits;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/** The operator's rules for what the sessions of a listener may cost. Safe to share between threads. */
public final class CostRules {
    private static final double HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final boolean allowsLoosening;
    private final long unitsPerHour;
    private final String optionPrefix;
    private final LongSupplier nanoClock;

    /** The read units that time has not paid off yet. */
    private double spent;

    private long spentAt;

    /**
     * @param unitsPerHour the read units of all sessions together; 0 for no bound
     * @param optionPrefix what the operator's options begin with, for messages
     */
    public CostRules(boolean allowsLoosening, long unitsPerHour, String optionPrefix, LongSupplier nanoClock) {
        this.allowsLoosening = allowsLoosening;
        this.unitsPerHour = unitsPerHour;
        this.optionPrefix = optionPrefix;
        this.nanoClock = nanoClock;
        this.spentAt = nanoClock.getAsLong();
    }

    /** A property can change the default of another one, and the defaults for scans must not be looser than those that the operator has given. */
    SessionOptions applyTo(SessionOptions asked, SessionOptions given) {
        SessionOptions options = allowsLoosening
                ? asked
                : asked.withScanPolicy(Collections.min(List.of(asked.scanPolicy(), given.scanPolicy())))
                        .withScanLimitUnits(Math.min(asked.scanLimitUnits(), given.scanLimitUnits()));
        return options.withWork(new WorkLimits(
                options.work().maxSpillBytes(),
                options.work().maxRecursionDepth(),
                !allowsLoosening,
                options.work().maxWriteBytes(),
                options.work().maxWriteUnits()));
    }

    /** Refuses a value of a property that is looser than the operator's. */
    void requireAllowed(ConnectionProperty property, String wanted, String given) throws SQLException {
        if (!allowsLoosening && looseness(property, wanted) > looseness(property, given)) {
            throw WireError.NOT_PERMITTED.of(property.propertyName() + " is " + given
                    + " here, and a session can only tighten it. " + cure(property, wanted));
        }
    }

    private static long looseness(ConnectionProperty property, String value) {
        return switch (property) {
            case SCAN_POLICY -> property.choices().indexOf(value);
            case READ_ONLY -> Boolean.parseBoolean(value) ? 0 : 1;
            case SCAN_LIMIT_UNITS, SCAN_PREVIEW_ITEMS, MAX_INTERMEDIATE_BYTES, MAX_SPILL_BYTES, MAX_RECURSION_DEPTH ->
                Long.parseLong(value);
            case MAX_READ_UNITS, MAX_WRITE_UNITS, SCAN_UNITS_PER_SECOND, QUERY_TIMEOUT ->
                Long.parseLong(value) == 0 ? Long.MAX_VALUE : Long.parseLong(value);
            default -> 0;
        };
    }

    /** Gives a refusal for its cost the cure that a client of this listener has. */
    public void advise(SQLException failure, ErrorResponse response) {
        boolean isScan = QueryErrorCode.SCAN_REFUSED.sqlState().equals(failure.getSQLState());
        boolean isOverBudget = QueryErrorCode.BUDGET_EXCEEDED.sqlState().equals(failure.getSQLState());
        if (isScan || isOverBudget) {
            response.replaceCure(
                    ScanRefusal.CURE,
                    "Filter by a key or an index; EXPLAIN shows what would help. "
                            + cure(
                                    isScan ? ConnectionProperty.SCAN_LIMIT_UNITS : ConnectionProperty.MAX_READ_UNITS,
                                    "N"));
        } else if (QueryErrorCode.WRITE_BUDGET_EXCEEDED.sqlState().equals(failure.getSQLState())) {
            response.replaceCure(
                    ScanRefusal.CURE, "Narrow the condition. " + cure(ConnectionProperty.MAX_WRITE_UNITS, "N"));
        }
    }

    private String cure(ConnectionProperty property, String value) {
        return allowsLoosening
                ? "Or raise the limit with SET partita." + property.propertyName() + " = " + value + "."
                : "The operator can allow more with " + optionPrefix + "property " + property.propertyName() + "="
                        + value + " or " + optionPrefix + "allow-loosening.";
    }

    public void charge(double readUnits) {
        if (unitsPerHour > 0) {
            spend(readUnits);
        }
    }

    /** Refuses further reads while the sessions have spent more than their allowance. */
    public void requireAllowance() throws SQLException {
        double excess = unitsPerHour == 0 ? 0 : spend(0) - unitsPerHour;
        if (excess > 0) {
            throw WireError.ALLOWANCE_SPENT.of("the sessions of this port have used their " + unitsPerHour
                    + " read units an hour; try again in " + (long) Math.ceil(3_600 * excess / unitsPerHour)
                    + " s, refresh dashboards less often, or raise " + optionPrefix + "read-units-per-hour");
        }
    }

    private synchronized double spend(double units) {
        long now = nanoClock.getAsLong();
        spent = Math.max(0, spent - (now - spentAt) / HOUR_NANOS * unitsPerHour) + units;
        spentAt = now;
        return spent;
    }
}
