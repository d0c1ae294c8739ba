package io.partita.planner.execute.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.request.TransactionLimit;

/** What one request can commit. A statement that would pass it is refused, so that no commit is. */
record TransactionLimits(Capabilities capabilities, TransactionLimit limit, UsedTables tables) {
    private static final String CURE = ": commit after fewer of them, or leave autocommit on";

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
        } else if (items.size() + locks > limit.items()) {
            throw TransactionRefusals.tooLarge("the transaction would have " + (items.size() + locks)
                    + " items, and it can have " + limit.items() + CURE);
        } else if (items.bytes() > limit.bytes()) {
            throw TransactionRefusals.tooLarge("the items of the transaction would have " + items.bytes()
                    + " bytes together, and they can have " + limit.bytes() + CURE);
        }
        checkCondition(changed);
    }

    /** @param items how many the transaction would have with further locks */
    static void checkLocks(Capabilities capabilities, TransactionLimit limit, long items) {
        if (!capabilities.transactions()) {
            throw TransactionRefusals.notPossible(capabilities.endpoint()
                    + " has no transactions of several items, which locks need; leave out FOR UPDATE and FOR SHARE");
        } else if (items > limit.items()) {
            throw TransactionRefusals.tooLarge(
                    "the transaction would have " + items + " items, two for each locked row, and it can have "
                            + limit.items() + ": lock fewer rows, with WHERE or LIMIT");
        }
    }

    /** The condition of an only write was checked with the write. */
    private void checkCondition(TrackedItem item) {
        Condition condition = item.onlyWrite() != null
                ? null
                : MergedWrite.of(tables.used(item.id().table()), item).options().condition();
        if (condition == null) {
            return;
        }
        try {
            ConditionLimits.check(condition, "ConditionExpression");
        } catch (StoreException tooLarge) {
            throw TransactionRefusals.tooLarge("the transaction depends on too many attributes of " + text(item)
                    + " to check them when it commits: read and change fewer of them, or commit in between");
        }
    }

    private String text(TrackedItem item) {
        return item.id().text(tables.used(item.id().table()).key());
    }
}
