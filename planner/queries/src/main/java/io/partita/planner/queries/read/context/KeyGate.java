package io.partita.planner.queries.read.context;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import org.jspecify.annotations.Nullable;

/**
 * Counts reads by key towards the limit of a statement that also scans. A statement that only reads by keys has no limit.
 *
 * <p>The reads of one table count for no more than its scan. So a statement is not stopped because the planner has
 * guessed that lookups were cheaper.
 *
 * @param ofTable has the cost of that scan as its limit
 * @param counted the share of the consumed units that counts
 */
record KeyGate(ScanBound total, ScanQuota ofTable, double counted) implements ReadGate {

    static @Nullable KeyGate of(TableAccess access, ReadContext context) {
        ScanBound total = context.scans().ofTotal();
        if (total == null || context.scanPolicy(access) != SessionOptions.ScanPolicy.REJECT) {
            return null;
        }
        total.quota().countKeys();
        return new KeyGate(
                total,
                context.scans()
                        .ofKeys(
                                access.path().targets().get(0).table(),
                                context.scanOfTable(access).units()),
                context.countedShare(access));
    }

    @Override
    public void checkLeft() {
        total.checkLeft();
    }

    @Override
    public void take(double readUnits, long items, Execution execution) {
        total.quota().take(ofTable.takeWithinLimit(readUnits * counted));
    }

    @Override
    public double left() {
        return total.quota().left() / counted;
    }
}
