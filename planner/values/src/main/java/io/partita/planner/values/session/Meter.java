package io.partita.planner.values.session;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.request.Consumed;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All capacity that one statement causes, and its budgets. A store at an endpoint reports every answer here. For a store in this process, which bills
 * nothing, the figure is that of the statement's own requests and of its samples. Safe to share between threads.
 */
public final class Meter {
    private final SessionOptions options;
    private final Supplier<Consumed> ofPlan;

    /** That of the statement which runs this one, or null. */
    private final @Nullable Meter outer;

    private final AtomicInteger pagesUnderWay = new AtomicInteger();
    private final Object turn = new Object();

    private boolean isBilled;
    private double readUnits;
    private double writeUnits;
    private double sampledUnits;
    private long writes;
    private volatile double readBudget;

    Meter(SessionOptions options, Supplier<Consumed> ofPlan, @Nullable Meter outer) {
        this.options = options;
        this.ofPlan = ofPlan;
        this.outer = outer;
        this.readBudget = options.maxReadUnits() > 0 ? options.maxReadUnits() : Double.POSITIVE_INFINITY;
    }

    /** That of the statement of this thread. Outside of a statement it has no budget, and nobody reads it. */
    public static Meter current() {
        return CallLimit.current().payer() instanceof Execution execution
                ? execution.meter()
                : new Meter(SessionOptions.DEFAULT, () -> Consumed.NOTHING, null);
    }

    void bill(double read, double written) {
        synchronized (this) {
            isBilled = true;
            readUnits += read;
            writeUnits += written;
        }
        if (outer != null) {
            outer.bill(read, written);
        }
    }

    /** Other statements share a sample, so it is no part of the cost of a plan. */
    public void addSample(Consumed consumed) {
        synchronized (this) {
            sampledUnits += consumed.readUnits();
        }
        if (outer != null) {
            outer.addSample(consumed);
        }
    }

    public synchronized double readUnits() {
        return isBilled ? readUnits : ofPlan.get().readUnits() + sampledUnits;
    }

    /** In PartiQL, a sample that costs nothing is in no report. */
    synchronized double reportedReadUnits() {
        return isBilled || options.dialect().isSql()
                ? readUnits()
                : ofPlan.get().readUnits();
    }

    public synchronized double writeUnits() {
        return isBilled ? writeUnits : ofPlan.get().writeUnits();
    }

    /** Infinite if there is none. */
    public double readBudget() {
        return readBudget;
    }

    /** A hint may allow more than the session, and a definition must not stop half-way. */
    public void allowReads(double units) {
        if (units > readBudget) {
            readBudget = units;
        }
    }

    /** The samples of a statement together take a quarter of its budget at most, so that it can still run. */
    public synchronized double sampleUnitsLeft() {
        return Math.min(readUnitsLeft() / 2, readBudget / 4 - sampledUnits);
    }

    private double readUnitsLeft() {
        return Double.isInfinite(readBudget) ? readBudget : readBudget - readUnits();
    }

    /**
     * Is called before each read. It refuses only once, so that the statement can tidy up. In PartiQL, the budget bounds only the
     * reads of the plan.
     *
     * @throws QueryException BUDGET_EXCEEDED
     */
    public void beforeRead() {
        if (readUnitsLeft() > 0 || !options.dialect().isSql()) {
            return;
        }
        double budget = readBudget;
        readBudget = Double.POSITIVE_INFINITY;
        throw new QueryException(
                QueryErrorCode.BUDGET_EXCEEDED,
                String.format(
                        Locale.ROOT,
                        "the statement stopped at %.1f read units with its samples and checks, and its budget is %.1f."
                                + " A key condition or an index would make it cheaper; maxReadUnits or the hint BUDGET(units n) allows more",
                        readUnits(),
                        budget));
    }

    /**
     * Reads a page. Near the end of the budget the pages take turns, so that only one can pass it.
     *
     * @param affordable how many of the largest pages the budget still pays for
     */
    public <T> T inTurn(double affordable, Supplier<T> reading) {
        try {
            if (pagesUnderWay.incrementAndGet() <= affordable) {
                return reading.get();
            }
            synchronized (turn) {
                return reading.get();
            }
        } finally {
            pagesUnderWay.decrementAndGet();
        }
    }

    /**
     * How many of the next writes may be sent together, so that only the last one can pass the budget. A write that waits in a transaction counts one unit.
     *
     * @param mostOfOne the units that one write can cost
     * @throws QueryException WRITE_BUDGET_EXCEEDED
     */
    public synchronized int admitWrites(int wanted, double mostOfOne) {
        long budget = options.work().maxWriteUnits();
        double spent = Math.max((double) writes, writeUnits());
        if (spent >= budget) {
            throw new QueryException(
                    QueryErrorCode.WRITE_BUDGET_EXCEEDED,
                    String.format(
                            Locale.ROOT,
                            "the statement stopped at %.0f write units, and its budget is %d; DRY_RUN foretells the units, and maxWriteUnits allows more",
                            spent,
                            budget));
        }
        int admitted = (int) Math.max(1, Math.min(wanted, (budget - spent) / mostOfOne));
        writes += admitted;
        return admitted;
    }
}
