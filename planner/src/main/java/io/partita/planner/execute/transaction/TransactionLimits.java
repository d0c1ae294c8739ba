package io.partita.planner.execute.transaction;

import static io.partita.engine.api.request.TransactWriteRequest.MAX_BYTES;
import static io.partita.engine.api.request.TransactWriteRequest.MAX_WRITES;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.Collection;
import java.util.function.Function;

/** What one request can commit. A statement that would pass it is refused, so that no commit is. */
final class TransactionLimits {
    private final Capabilities capabilities;
    private final Function<String, TableDefinition> definitions;

    TransactionLimits(Capabilities capabilities, Function<String, TableDefinition> definitions) {
        this.capabilities = capabilities;
        this.definitions = definitions;
    }

    /** @param changed the one of the items that is new, or new in this state */
    void check(Collection<TrackedItem> items, TrackedItem changed) {
        if (!capabilities.transactions() && items.size() > 1) {
            throw TransactionRefusals.notPossible(capabilities.endpoint()
                    + " has no transactions of several items, so that a transaction can have one item; this one has "
                    + text(items.iterator().next()) + ", and the statement would add " + text(changed));
        } else if (items.size() > MAX_WRITES) {
            throw TransactionRefusals.tooLarge("the transaction would have " + items.size() + " items, and it can have "
                    + MAX_WRITES + ": commit after fewer of them, or leave autocommit on");
        }
        long bytes = items.stream().mapToLong(TrackedItem::sizeBytes).sum();
        if (bytes > MAX_BYTES) {
            throw TransactionRefusals.tooLarge(
                    "the items of the transaction would have " + bytes + " bytes together, and they can have "
                            + MAX_BYTES + ": commit after fewer of them, or leave autocommit on");
        }
        checkCondition(changed);
    }

    private void checkCondition(TrackedItem item) {
        Condition condition = MergedWrite.of(schema(item), item).options().condition();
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

    private KeySchema schema(TrackedItem item) {
        return definitions.apply(item.id().table()).key();
    }

    private String text(TrackedItem item) {
        return item.id().text(schema(item));
    }
}
