package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.views.RecentChanges;
import io.partita.engine.partitions.partition.views.RecentRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers a {@link ReadCheck} from the replica in this process, after a read barrier. It looks at the locks before the recent changes, so a
 * transaction that is finished meanwhile shows in one of them. For one thread.
 */
final class LocalCheck {
    /** Above this, it is cheaper to ask what became of the transactions than to look at each locked item. */
    private static final int MOST_EXAMINED_LOCKS = 256;

    private final ReadCheck check;
    private final Replica replica;
    private final Catalog catalog;
    private final @Nullable LockedReads locked;

    /** @param locked null if the caller has found no lock after the barrier */
    LocalCheck(ReadCheck check, Replica replica, @Nullable LockedReads locked) {
        this.check = check;
        this.replica = replica;
        this.catalog = replica.catalog();
        this.locked = locked;
    }

    boolean passes() {
        // A source may finish a transaction, whose entries a colocated index gets at once.
        return check.sources().stream().allMatch(this::isCurrent)
                && check.reads().stream().allMatch(this::isCurrent);
    }

    private boolean isCurrent(ReadCheck.Read read) {
        if (!isServed(read.ranges())) {
            return false;
        }
        KeyRanges ranges = ServedRanges.withItems(catalog, read.ranges().list());
        if (!finishCommitted(ranges, (before, after) -> true)) {
            return false;
        }
        List<RecentChanges.Batch> later = replica.recent().after(read.since());
        return later != null && later.stream().noneMatch(batch -> ranges.containsAny(batch.keys()));
    }

    private boolean isCurrent(ReadCheck.Source source) {
        Table table = catalog.table(source.table());
        if (table == null || !isServed(source.items())) {
            return false;
        }
        List<Index> indexes = new ArrayList<>(1);
        for (KeyRange range : source.entries().list()) {
            Index index = table.index(Keyspace.idOf(range.from()));
            if (index == null) {
                return false;
            } else if (!indexes.contains(index)) {
                indexes.add(index);
            }
        }
        BiPredicate<@Nullable Item, @Nullable Item> matters = (before, after) -> indexes.stream()
                .anyMatch(index -> source.entries()
                        .containsAny(IndexDifference.of(index, before, after).changedKeys()));
        if (!finishCommitted(source.items(), matters)) {
            return false;
        }
        List<RecentChanges.Batch> later = replica.recent().after(source.since());
        return later != null && !changeEntries(later, source, table);
    }

    private boolean changeEntries(List<RecentChanges.Batch> batches, ReadCheck.Source source, Table table) {
        for (RecentChanges.Batch batch : batches) {
            for (RecentRecord change : batch.records()) {
                if (isUnindexed(source, change)
                        && source.entries().containsAny(replica.recent().changedEntries(batch, change, table))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isUnindexed(ReadCheck.Source source, RecentRecord change) {
        PartitionPlace place = catalog.place(change.partition());
        return change.sequence() > source.since()
                && (place == null || place.table().id() == source.table());
    }

    private boolean isServed(KeyRanges ranges) {
        return ranges.list().stream().allMatch(range -> ServedRanges.isServed(catalog, replica.replicaSetId(), range));
    }

    /** Turns the committed transactions that matter to the read into recent changes. Returns false if the check may not wait for that. */
    private boolean finishCommitted(KeyRanges items, BiPredicate<@Nullable Item, @Nullable Item> matters) {
        int locks = replica.prepared().count();
        if (locked == null || locks == 0) {
            return true;
        }
        KeyRanges doubtful = locks > MOST_EXAMINED_LOCKS
                ? items
                : KeyRanges.of(
                        replica
                                .prepared()
                                .matching(key -> items.contains(key) && mayChange(key, matters))
                                .values()
                                .stream()
                                .flatMap(List::stream)
                                .map(KeyRange::ofKey)
                                .toList());
        if (check.isShared()) {
            return doubtful.isEmpty();
        }
        locked.finishCommitted(doubtful);
        return true;
    }

    /** A lock that has just left the store counts too, because its change may not be recorded yet. */
    private boolean mayChange(byte[] storageKey, BiPredicate<@Nullable Item, @Nullable Item> matters) {
        Item before = replica.reader().get(storageKey);
        PreparedItem prepared = replica.prepared().get(storageKey);
        return prepared == null || (!prepared.outcome().keepsItem() && matters.test(before, prepared.after()));
    }
}
