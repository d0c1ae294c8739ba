package io.partita.planner.execute.read;

import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.Reach;
import io.partita.planner.model.plan.TableAccess;
import io.partita.planner.model.session.Execution;
import org.jspecify.annotations.Nullable;

/** How the scan policy watches the requests of one access. Safe to share between threads. */
interface ReadGate {

    /** The gate of an access by keys or ranges, or null if it needs none. A scan asks {@link ScanGate} when it begins. */
    static @Nullable ReadGate of(TableAccess access, Demand demand, ReadContext context) {
        Reach reach = access.path().reach();
        if (reach == Reach.EQUALITY) {
            return KeyGate.of(access, context);
        }
        return reach == Reach.ALL || access.path() instanceof AccessPath.Union
                ? null
                : RangeGate.open(access, demand, context);
    }

    /**
     * Called before each request.
     *
     * @throws io.partita.planner.model.error.QueryException SCAN_REFUSED if the statement has taken what it may
     */
    void checkLeft();

    /** Takes note of what a request has consumed. */
    void take(double readUnits, long items, Execution execution);

    /** How many read units are left. */
    double left();
}
