package io.partita.planner.writes.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.writes.transaction.commit.UsedTables;
import io.partita.planner.writes.transaction.item.MergedWrite;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import org.jspecify.annotations.Nullable;

/** What one request can commit. A statement that would pass it is refused, so that no commit is. */
record TransactionLimits(Capabilities capabilities, TransactionLimit limit, long maxHeapBytes, UsedTables tables) {
    private static final String CURE = "commit after fewer of them, or leave autocommit on";

    /** An estimate of the heap that a kept write takes beside its item, in the transaction and in its commit. */
    private static final long WRITE_HEAP = 800;

    /** A comparison for each of so many attributes is well within the limits of a condition. */
    private static final int FEW_ATTRIBUTES = 100;

    /** A transaction whose memory is full takes a table of which it has written more rows than these. */
    private static final int MANY_ROWS = 10_000;

    /** That number falls with the memory, but not below this one. */
    private static final int FEW_ROWS = 1_000;

    boolean isHeapFull(TrackedItems items) {
        return items.heapBytes() + WRITE_HEAP * items.size() > maxHeapBytes;
    }

    /** Whether a written item is one of so many rows of its table that a draft serves them better than a file. */
    boolean isOneOfMany(TrackedItems items, TrackedItem item) {
        String table = item.id().table();
        return !SystemTable.isCompanion(table)
                && items.share(table).size() > Math.max(FEW_ROWS, Math.min(MANY_ROWS, maxHeapBytes / WRITE_HEAP / 2));
    }

    /** The same limits for an item that adds no image to the heap. */
    TransactionLimits withAnyHeap() {
        return new TransactionLimits(capabilities, limit, Long.MAX_VALUE, tables);
    }

    /**
     * Checks the items of a transaction.
     *
     * @param locks how many locks it holds; the commit has an item for each
     * @param changed the one of the items that is new, or new in this state
     */
    void check(TrackedItems items, int locks, TrackedItem changed) {
        if (!capabilities.transactions() && items.size() > 1) {
            throw TransactionRefusals.notPossible(capabilities.endpoint()
                    + " has no transactions of several items, so that a transaction can have one item; this one has "
                    + text(items.all().get(0)) + ", and the statement would add " + text(changed));
        }
        String excess = excess(items, locks);
        if (excess != null) {
            throw TransactionRefusals.tooLarge(excess, CURE);
        }
        checkCondition(changed);
    }

    /** Which limit the items pass, in words; null if they fit. */
    @Nullable
    String excess(TrackedItems items, int locks) {
        if (items.size() + locks > limit.items()) {
            return "the transaction would have " + (items.size() + locks) + " items, and it can have " + limit.items();
        } else if (items.bytes() > limit.bytes()) {
            return "the items of the transaction would have " + items.bytes() + " bytes together, and they can have "
                    + limit.bytes();
        }
        // A transaction that Amazon would take always has room.
        return items.size() > TransactWriteRequest.MAX_WRITES && isHeapFull(items)
                ? "its rows take more memory than maxIntermediateBytes allows"
                : null;
    }

    /** @param items how many the transaction would have with further locks */
    static void checkLocks(Capabilities capabilities, TransactionLimit limit, long items) {
        if (!capabilities.transactions()) {
            throw TransactionRefusals.notPossible(capabilities.endpoint()
                    + " has no transactions of several items, which locks need; leave out FOR UPDATE and FOR SHARE");
        } else if (items > limit.items()) {
            throw TransactionRefusals.tooLarge(
                    "the transaction would have " + items + " items, two for each locked row, and it can have "
                            + limit.items(),
                    "lock fewer rows, with WHERE or LIMIT");
        }
    }

    /** A commit that leaves this process may travel as expressions of the protocol. */
    private void checkCondition(TrackedItem item) {
        WriteRequest only = item.onlyWrite();
        Condition condition = only != null
                ? only.options().condition()
                : isNew(item) || isNarrow(item)
                        ? null
                        : MergedWrite.of(tables.used(item.id().table()), item)
                                .options()
                                .condition();
        if (condition == null) {
            return;
        }
        try {
            if (capabilities.hasItemsInProcess()) {
                ConditionLimits.checkInEngine(condition);
            } else {
                ConditionLimits.check(condition, "ConditionExpression");
            }
        } catch (StoreException tooLarge) {
            throw TransactionRefusals.tooLarge(
                    "the transaction depends on too many attributes of " + text(item)
                            + " to check them when it commits",
                    "read and change fewer of them, or commit in between");
        }
    }

    /** Its condition is only that it is still absent. */
    private static boolean isNew(TrackedItem item) {
        return item.before() == null && item.required() == null;
    }

    /** Whether its condition is certainly small, so that it need not be built before the commit. */
    private boolean isNarrow(TrackedItem item) {
        Condition required = item.required() == null ? null : item.required().condition();
        int declared =
                item.seen().all() ? tables.used(item.id().table()).columns().size() : 0;
        return declared
                        + item.seen().names().size()
                        + width(item.before())
                        + width(item.after())
                        + (required == null
                                ? 0
                                : NamedAttributes.paths(required).size())
                <= FEW_ATTRIBUTES;
    }

    private static int width(@Nullable Item item) {
        return item == null ? 0 : item.attributes().size();
    }

    private String text(TrackedItem item) {
        return item.id().text(tables.used(item.id().table()).key());
    }

    static int mostRows(long heapBytes) {
        return (int) Math.max(
                TransactWriteRequest.MAX_WRITES, Math.min(TransactionLimit.PARTITA.items(), heapBytes / WRITE_HEAP));
    }
}
