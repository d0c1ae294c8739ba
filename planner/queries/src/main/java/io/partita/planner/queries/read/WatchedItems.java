package io.partita.planner.queries.read;

import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.statistics.StatisticsCache;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.values.session.Execution;
import org.jspecify.annotations.Nullable;

/** Compares what a read by keys has taken with what it has returned, and with its estimate. */
final class WatchedItems implements Cursor<Item> {

    /** A read with so many times the expected items puts the statistics in doubt. */
    private static final int SURPRISE = 4;

    private final AccessRead read;
    private final Cursor<Item> items;
    private long returned;
    private boolean isJudged;

    WatchedItems(AccessRead read, Cursor<Item> items) {
        this.read = read;
        this.items = items;
    }

    @Override
    public @Nullable Item next() {
        Item item = items.next();
        if (item == null) {
            judge();
        } else {
            returned++;
        }
        return item;
    }

    /** Rows may be left unread, or lie in reduced pages. Then only the store's count of them is sure. */
    private void judge() {
        if (!isJudged) {
            isJudged = true;
            judge(read, read.work() == null ? returned : read.store().itemsReturned());
        }
    }

    static void judge(AccessRead read, long kept) {
        TableAccess access = read.access();
        long taken = read.store().itemsRead();
        if (taken < StatisticsCache.FEW_ROWS) {
            return;
        }
        SqlTable table = access.path().targets().get(0).table();
        if ((double) taken > SURPRISE * access.estimate().items()
                && read.arguments().keys().isEmpty()) {
            read.context().scans().doubt(table);
        }
        if (Estimate.isWasteful((double) taken, (double) kept)
                && access.path().reach() == Reach.EQUALITY
                && !access.advice().isEmpty()) {
            read.context()
                    .execution()
                    .warn(new Execution.Warning(
                            Execution.Warning.DISCARDED_ITEMS,
                            "reads many items of table \"" + table.name()
                                    + "\" by key, and discards nearly all of them; this would help: "
                                    + access.advice().get(0)));
        }
    }

    @Override
    public boolean isReady() {
        return items.isReady();
    }

    @Override
    public void close() {
        returned = read.store().itemsReturned();
        judge();
        items.close();
    }
}
