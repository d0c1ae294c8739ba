package io.partita.planner.queries.read.context;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.session.Execution;
import org.jspecify.annotations.Nullable;

/** How the scan policy watches the requests of one access. Safe to share between threads. */
interface ReadGate {

    /** The gate of an access by keys or ranges, or null if it needs none. A scan asks {@link ScanGate} when it begins, and each part of a union asks for itself. */
    static @Nullable ReadGate of(TableAccess access, Demand demand, ReadContext context) {
        AccessPath path = access.path();
        if (path.reach() == Reach.ALL || path instanceof AccessPath.Union || path instanceof AccessPath.Nothing) {
            return null;
        }
        return path.reach() == Reach.EQUALITY ? KeyGate.of(access, context) : RangeGate.open(access, demand, context);
    }

    /**
     * Called before each request.
     *
     * @throws io.partita.planner.values.error.QueryException SCAN_REFUSED if the statement has taken what it may
     */
    void checkLeft();

    /** Takes note of what a request has consumed. */
    void take(double readUnits, long items, Execution execution);

    /** How many read units are left. */
    double left();
}
