package io.partita.planner.writes.transaction.commit;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.TrackedItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The commit of a transaction that changes nothing: its items are read again, all at one moment, and have to be as they were. Unlike
 * conditions of a write this needs no permission to write, and notices attributes that were added.
 */
public record ReadValidation(List<TrackedItem> items) {

    /** Whether one request reads them all. More are checked by the conditions of a commit. */
    public static boolean fits(List<TrackedItem> items) {
        return items.size() <= TransactWriteRequest.MAX_WRITES
                && items.stream().mapToLong(TrackedItem::sizeBytes).sum() <= TransactWriteRequest.MAX_BYTES;
    }

    /** @throws StoreException TRANSACTION_CANCELED, with a reason for each item, if one is no longer as it was */
    void validate(ItemStore store) {
        List<GetResponse> now = read(store);
        List<StoreException.Reason> reasons = new ArrayList<>(items.size());
        boolean isValid = true;
        for (int i = 0; i < items.size(); i++) {
            boolean isAsSeen = items.get(i).isAsSeen(now.get(i).item());
            isValid &= isAsSeen;
            reasons.add(
                    isAsSeen
                            ? StoreException.Reason.NONE
                            : new StoreException.Reason(StoreException.conditionFailed(null)));
        }
        if (!isValid) {
            throw StoreException.cancelled(reasons);
        }
    }

    /** One of the items that a snapshot has in another state than it was read in, or null. */
    public @Nullable ItemId changedIn(StoredItems snapshot, UsedTables tables) {
        snapshot.fetch(
                items.stream().map(TrackedItem::id).toList(),
                table -> tables.used(table).key());
        return items.stream()
                .filter(item -> !Objects.equals(item.before(), snapshot.take(item.id())))
                .map(TrackedItem::id)
                .findFirst()
                .orElse(null);
    }

    private List<GetResponse> read(ItemStore store) {
        List<GetRequest> reads = items.stream()
                .map(item -> new GetRequest(item.id().table(), item.id().key(), Projection.ALL, true))
                .toList();
        return reads.size() == 1 ? List.of(store.get(reads.get(0))) : store.transactGet(new TransactGetRequest(reads));
    }
}
