package io.partita.engine.partitions.lock;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes kept locks and the items of the table of locks exclude each other. A user locks with items if the
 * queues refuse that user. Each side first takes its own lock and then looks for the other's, so at least one of two rivals sees the other.
 *
 * @param store has the table of locks
 * @param mayHaveItems is false for a table that is known to be missing or empty
 */
public record ItemBridge(LockRouter router, ItemStore store, Predicate<String> mayHaveItems) {
    private static final String LOCKS = SystemTable.ROW_LOCKS.tableName();
    private static final String ID = SystemTable.ROW_LOCKS.partitionKey();
    private static final String VERSION = "version";
    private static final String EXCLUSIVE = "exclusive";

    /** Returns the lock of a row that a write takes, or null. Advisory locks are always items. */
    public static @Nullable Lock takenBy(WriteRequest write) {
        if (!(write instanceof WriteRequest.Put put)
                || !put.table().endsWith(LOCKS)
                || put.item().get(VERSION) == null
                || !(put.item().get(ID) instanceof AttributeValue.StringValue id)
                || tableOf(id.value()).equals(LOCKS)) {
            return null;
        }
        return new Lock(
                without(LOCKS, put.table()) + tableOf(id.value()),
                null,
                AttributeValue.of(true).equals(put.item().get(EXCLUSIVE)) ? LockMode.FOR_UPDATE : LockMode.FOR_SHARE,
                id.value());
    }

    /** An id begins with the name of its table, without the prefix of the connection. */
    private static String tableOf(String id) {
        return id.substring(0, Math.max(0, id.indexOf('/')));
    }

    private static String without(String suffix, String text) {
        return text.substring(0, text.length() - suffix.length());
    }

    /** Passes a request to the queues, and says if a kept lock that they have granted has an item. */
    public LockAnswer answer(LockRequest request) {
        boolean hasKept = false;
        for (Lock lock : request.locks()) {
            hasKept |= lock.isKept();
            if (lock.item() != null && (lock.key() == null || !lock.table().endsWith(tableOf(lock.item())))) {
                throw StoreException.validation("A kept lock needs a key, and an item of its own table");
            }
        }
        LockAnswer answer = router.answer(request);
        boolean isGranted = hasKept
                && answer.obstacle() == Obstacle.NONE
                && request.step().takes()
                && request.step() != LockRequest.Step.RECLAIM;
        return isGranted && request.locks().stream().anyMatch(this::hasItem)
                ? new LockAnswer(answer.held(), Obstacle.ITEM, answer.homes(), List.of())
                : answer;
    }

    private boolean hasItem(Lock lock) {
        if (lock.item() == null) {
            return false;
        }
        String table = without(tableOf(lock.item()), lock.table()) + LOCKS;
        return mayHaveItems.test(table)
                && store.get(new GetRequest(table, keyOf(lock), Projection.ALL, true))
                                .item()
                        != null;
    }

    private static PrimaryKey keyOf(Lock lock) {
        return PrimaryKey.of(AttributeValue.of(Objects.requireNonNull(lock.item())));
    }

    /** Writes the item of a lock, or fails its condition while a kept lock is in the way. A driver then waits as it does for an item. */
    public WriteResponse take(Lock lock, WriteRequest.Put put, Function<WriteRequest, WriteResponse> writer) {
        requireFree(lock);
        Item before = store.get(new GetRequest(put.table(), keyOf(lock), Projection.ALL, true))
                .item();
        WriteResponse response = writer.apply(put);
        try {
            requireFree(lock);
            return response;
        } catch (StoreException overtaken) {
            WriteOptions ifUnchanged = WriteOptions.onlyIf(Condition.equal(
                    Path.of(VERSION), Objects.requireNonNull(put.item().get(VERSION))));
            WriteResponse unused = writer.apply(
                    before == null
                            ? new WriteRequest.Delete(put.table(), keyOf(lock), ifUnchanged)
                            : new WriteRequest.Put(put.table(), before, ifUnchanged));
            throw overtaken;
        }
    }

    private void requireFree(Lock lock) {
        Obstacle obstacle = router.find(lock);
        if (obstacle != Obstacle.NONE) {
            throw obstacle == Obstacle.RECOVERING
                    ? new StoreException(
                            ErrorCode.UNAVAILABLE, "A new leader is waiting for the holders of locks; try again")
                    : StoreException.conditionFailed(null);
        }
    }
}
