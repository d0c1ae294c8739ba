package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.items.ItemWriter.Change;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.items.PreparedItem.Outcome;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.items.SharedLocks;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks, locks and unlocks the items of transactions. */
final class TransactionItems {

    private final StagedWrites writes;
    private final ItemWriter items;
    private final PreparedItems prepared;
    private final StagedTime clock;

    TransactionItems(StagedWrites writes, ItemWriter items, PreparedItems prepared, StagedTime clock) {
        this.writes = writes;
        this.items = items;
        this.prepared = prepared;
        this.clock = clock;
    }

    /**
     * What the writes change. All of them are judged, so that the caller learns everything that is wrong.
     *
     * @throws StoreException TRANSACTION_CANCELED if any is refused; VALIDATION if their items are too large together
     */
    List<Change> plan(TransactionId id, List<ItemCommand> commands, boolean sharesLocks) {
        List<Change> changes = new ArrayList<>(commands.size());
        List<StoreException.Reason> reasons = new ArrayList<>(commands.size());
        long bytes = 0;
        for (ItemCommand command : commands) {
            @Nullable StoreException refusal = null;
            try {
                Change change = items.change(command, id, sharesLocks);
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
        items.checkHandOvers(changes);
        return changes;
    }

    private static boolean isReason(StoreException failure) {
        return switch (failure.code()) {
            case CONDITIONAL_CHECK_FAILED, TRANSACTION_CONFLICT, VALIDATION, ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED ->
                true;
            default -> false;
        };
    }

    /** @param keys under which the locks are kept */
    record Locked(List<byte[]> keys, Result.WrittenTogether written) {}

    /**
     * Locks the items of writes, all or none, and answers what is going to become of them.
     *
     * @param most how many items the replica set may have locked then
     */
    Locked lock(TransactionId id, List<ItemCommand> commands, int most, boolean sharesLocks) {
        prepared.checkRoom(commands.size(), most);
        List<Change> changes = plan(id, commands, sharesLocks);
        List<byte[]> keys = new ArrayList<>(changes.size());
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            Outcome outcome = outcome(change, sharesLocks && items.canShare(commands.get(i)));
            byte[] key = outcome.isShared() ? SharedLocks.lockKey(change.storageKey(), id) : change.storageKey();
            prepared.stage(writes, key, new PreparedItem(id, outcome, change.isCheck() ? null : change.after()));
            keys.add(key);
        }
        return new Locked(
                keys,
                new Result.WrittenTogether(changes.stream().map(Change::written).toList()));
    }

    private static Outcome outcome(Change change, boolean isShared) {
        if (change.isCheck()) {
            return isShared ? Outcome.NEEDED : Outcome.KEPT;
        } else if (change.after() != null) {
            return isShared ? Outcome.STAMPED : Outcome.PUT;
        }
        return change.isExpiry() ? Outcome.EXPIRED : Outcome.DELETED;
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
            if (item == null || !finish.commit() || item.outcome().keepsItem()) {
                continue;
            }
            if (item.outcome() == Outcome.STAMPED) {
                // Its holders finish in any order, and the times of an item must not go back.
                items.stagePrepared(number + i, clock.next(), SharedLocks.itemKey(storageKey), item);
            } else {
                items.stagePrepared(number + i, time, storageKey, item);
            }
        }
    }

    boolean isLockedByOthers(KeyRanges ranges, TransactionId own) {
        return prepared.isLockedByOthers(ranges, own);
    }
}
