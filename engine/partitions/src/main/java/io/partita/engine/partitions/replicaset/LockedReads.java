package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets strong reads see transactions that are committed but not finished. A read calls this after its read barrier and
 * before it reads the replica. Safe for any number of threads.
 *
 * <p>The ledger forgets a transaction when the leaders have finished it, which this replica may not have applied. So
 * another read barrier follows the answer "not committed".
 */
final class LockedReads {
    private final ReplicationGroup group;
    private final Supplier<Replica> replica;
    private final Decisions decisions;

    LockedReads(ReplicationGroup group, Supplier<Replica> replica, Decisions decisions) {
        this.group = group;
        this.replica = replica;
        this.decisions = decisions;
    }

    /** What a committed transaction has made of an item, or null if the item is to be read from the replica. */
    @Nullable
    PreparedItem committed(byte[] storageKey) {
        PreparedItem prepared = replica.get().prepared().get(storageKey);
        if (prepared == null || prepared.outcome() == PreparedItem.Outcome.KEPT) {
            return null;
        } else if (decisions.isCommitted(prepared.transaction())) {
            return prepared;
        }
        group.readBarrier();
        return null;
    }

    /** Finishes the committed transactions that may change a page of a table or local index. */
    void finishCommitted(PageRequest page) {
        Replica now = replica.get();
        if (now.prepared().count() == 0 || page.range().isEmpty()) {
            return;
        }
        finishCommitted(now, itemsOf(now, page));
    }

    /** Finishes the committed transactions that have locked items in a range. */
    void finishCommitted(KeyRange items) {
        finishCommitted(replica.get(), items::contains);
    }

    private void finishCommitted(Replica now, Predicate<byte[]> items) {
        Map<TransactionId, List<byte[]>> locked = now.prepared().matching(items);
        locked.forEach((id, storageKeys) -> {
            if (decisions.isCommitted(id)) {
                decisions.finish(now.replicaSetId(), new FinishItems(id, storageKeys, true));
            }
        });
        if (!locked.isEmpty()) {
            group.readBarrier();
        }
    }

    private static Predicate<byte[]> itemsOf(Replica now, PageRequest page) {
        KeyRange range = page.range();
        PartitionPlace place = now.catalog().place(range.from());
        if (place == null || place.index() != null) {
            return key -> false;
        } else if (page.keyspace().space() == Space.ITEMS) {
            return range::contains;
        }
        KeyRange table = place.table().items().all();
        return key ->
                table.contains(key) && (!range.isOfOneHash() || Keyspace.hashOf(key) == Keyspace.hashOf(range.from()));
    }
}
