package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.items.ItemWriter.Change;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.items.PreparedItem.Outcome;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks, locks and unlocks the items of transactions. */
final class TransactionItems {

    private final StagedWrites writes;
    private final ItemWriter items;
    private final PreparedItems prepared;

    TransactionItems(StagedWrites writes, ItemWriter items, PreparedItems prepared) {
        this.writes = writes;
        this.items = items;
        this.prepared = prepared;
    }

    /**
     * What the writes change. All of them are judged, so that the caller learns everything that is wrong.
     *
     * @throws StoreException TRANSACTION_CANCELED if any is refused; VALIDATION if their items are too large together
     */
    List<Change> plan(TransactionId id, List<ItemCommand> commands) {
        List<Change> changes = new ArrayList<>(commands.size());
        List<StoreException.Reason> reasons = new ArrayList<>(commands.size());
        long bytes = 0;
        for (ItemCommand command : commands) {
            @Nullable StoreException refusal = null;
            try {
                Change change = items.change(command, id);
                items.checkCollection(change);
                changes.add(change);
                bytes += change.written().bytes();
            } catch (StoreException e) {
                if (!isReason(e)) {
                    throw e;
                }
                refusal = e;
            }
            reasons.add(refusal == null ? StoreException.Reason.NONE : new StoreException.Reason(refusal));
            if (commands.size() > TransactWriteRequest.MAX_WRITES) {
                // No log of a cluster has so large a command, so no replica of an older release decides otherwise.
                bytes += refusal == null || refusal.item() == null
                        ? 0
                        : refusal.item().sizeBytes();
                TransactionLimit.PARTITA.check(commands.size(), bytes);
            }
        }
        if (changes.size() < commands.size()) {
            throw StoreException.cancelled(reasons);
        }
        return changes;
    }

    private static boolean isReason(StoreException failure) {
        return switch (failure.code()) {
            case CONDITIONAL_CHECK_FAILED, TRANSACTION_CONFLICT, VALIDATION, ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED ->
                true;
            default -> false;
        };
    }

    /**
     * Locks the items of writes, all or none, and answers what is going to become of them.
     *
     * @param most how many items the replica set may have locked then
     */
    Result.WrittenTogether lock(TransactionId id, List<ItemCommand> commands, int most) {
        prepared.checkRoom(commands.size(), most);
        List<Change> changes = plan(id, commands);
        List<Written> written = new ArrayList<>(changes.size());
        for (Change change : changes) {
            Item after = change.after();
            Outcome outcome = change.isCheck()
                    ? Outcome.KEPT
                    : after != null ? Outcome.PUT : change.isExpiry() ? Outcome.EXPIRED : Outcome.DELETED;
            prepared.stage(
                    writes, change.storageKey(), new PreparedItem(id, outcome, outcome == Outcome.PUT ? after : null));
            written.add(change.written());
        }
        return new Result.WrittenTogether(written);
    }

    /**
     * Unlocks the items that a transaction has locked, and writes them if it commits. What belongs to no table any more is only unlocked.
     *
     * @param number the first of the numbers that the changes get
     */
    void finish(long number, long time, FinishItems finish) {
        for (int i = 0; i < finish.storageKeys().size(); i++) {
            byte[] storageKey = finish.storageKeys().get(i);
            PreparedItem item = prepared.stageRemoval(writes, storageKey, finish.id());
            if (item != null && finish.commit() && item.outcome() != Outcome.KEPT) {
                items.stagePrepared(number + i, time, storageKey, item);
            }
        }
    }

    boolean isLockedByOthers(KeyRanges ranges, TransactionId own) {
        return prepared.isLockedByOthers(ranges, own);
    }
}
