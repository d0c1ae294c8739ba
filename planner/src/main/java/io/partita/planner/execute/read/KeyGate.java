package io.partita.planner.execute.read;

import io.partita.planner.model.plan.TableAccess;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import org.jspecify.annotations.Nullable;

/**
 * Counts reads by key towards the limit of a statement that also scans. A statement that only reads by keys has no limit.
 *
 * @param counted the share of the consumed units that counts
 */
record KeyGate(ScanBound total, double counted) implements ReadGate {

    static @Nullable KeyGate of(TableAccess access, ReadContext context) {
        ScanBound total = context.scans().ofTotal();
        if (total == null || context.scanPolicy(access) != SessionOptions.ScanPolicy.REJECT) {
            return null;
        }
        total.quota().countKeys();
        return new KeyGate(total, context.countedShare(access));
    }

    @Override
    public void checkLeft() {
        total.checkLeft();
    }

    @Override
    public void take(double readUnits, long items, Execution execution) {
        total.quota().take(readUnits * counted);
    }

    @Override
    public double left() {
        return total.quota().left() / counted;
    }
}
