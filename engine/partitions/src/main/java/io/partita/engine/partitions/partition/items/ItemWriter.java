package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Expiry;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.index.HiddenKeys;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.partitions.partition.guards.IndexedValue;
import io.partita.engine.partitions.partition.guards.StagedGuards;
import io.partita.engine.partitions.partition.layers.LayerFolding;
import io.partita.engine.partitions.partition.shards.ShardWriter;
import io.partita.engine.partitions.partition.sizes.ItemCollections;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stages a write to one item with everything that belongs to it: entries of local indexes, the size of its item
 * collection, its change record, the record of its stream, its change in the journal, and the statistics. Whatever can fail is done before anything is staged.
 */
public final class ItemWriter {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;
    private final ImmediateEntries entries;
    private final StagedGuards guards;
    private final ItemCollections collections;
    private final PreparedItems prepared;
    private final Shares shares;
    private final ItemVersions versions;
    private final ShardWriter shards;
    private final OriginWriter origins;
    private final LayerFolding folding;

    public ItemWriter(
            StagedCatalog catalog,
            StagedWrites writes,
            Statistics statistics,
            ChangeLog changes,
            ImmediateEntries entries,
            StagedGuards guards,
            ItemCollections collections,
            PreparedItems prepared,
            Shares shares,
            ItemVersions versions,
            ShardWriter shards,
            LayerFolding folding) {
        this.folding = folding;
        this.shards = shards;
        this.origins = new OriginWriter(writes);
        this.catalog = catalog;
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
        this.entries = entries;
        this.guards = guards;
        this.collections = collections;
        this.prepared = prepared;
        this.shares = shares;
        this.versions = versions;
    }

    /**
     * What a write changes, with all checked that can be refused but the size of the collection.
     *
     * @param place null where nothing is to be written, because nothing changes
     * @param stored the item before, in the generation in which it was written
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Change(
            @Nullable PartitionPlace place,
            byte[] storageKey,
            @Nullable Item stored,
            @Nullable Item before,
            @Nullable Item after,
            boolean isCheck,
            boolean isExpiry) {
        /** What the write answers if the table has no local indexes. */
        public Result.Written written() {
            return new Result.Written(before, after, WriteResponse.NO_COLLECTION);
        }
    }

    public Result stage(long sequence, long time, ItemCommand command) {
        Change change = change(command, null, false);
        if (command instanceof ItemCommand.UpdateItem update
                && update.fillsHiddenKeys()
                && addsOnlyHiddenKeys(update, change)) {
            ChangeRecord filled = new ChangeRecord(sequence, change.stored(), change.after(), null, time);
            return new Result.Written(
                    change.before(),
                    change.after(),
                    stage(change.place(), change.storageKey(), filled, Cause.HIDDEN_KEYS, null));
        }
        return command instanceof ItemCommand.MergeItem merge
                ? merge(new ChangeRecord(sequence, change.stored(), change.after(), null, time), merge)
                : stage(sequence, time, null, change);
    }

    /** An item of an earlier generation is converted too, which streams and indexes have to see. */
    private static boolean addsOnlyHiddenKeys(ItemCommand.UpdateItem update, Change change) {
        Item stored = change.stored();
        if (stored == null || ItemGenerations.isOutdated(change.place().table().conversions(), stored)) {
            return false;
        }
        for (Update.Action action : update.update().actions()) {
            if (stored.get(action.path().attribute()) != null) {
                return false;
            }
        }
        return HiddenKeys.areFilledBy(update.update(), change.place().table());
    }

    private Result merge(ChangeRecord change, ItemCommand.MergeItem merge) {
        byte[] storageKey = merge.storageKey();
        PartitionPlace place = Objects.requireNonNull(catalog.served(storageKey));
        if (!place.table().replication().isGlobal()) {
            throw CatalogRefusals.moved();
        }
        Origin here = origins.of(place.table(), storageKey, change.before());
        int order = here == null ? 1 : merge.origin().compareTo(here);
        if (order > 0 && Objects.equals(catalog.staged().converted(storageKey, change.before()), change.after())) {
            origins.stage(place, storageKey, change, merge.origin());
        } else if (order > 0) {
            stage(place, storageKey, change, Cause.REQUEST, merge.origin());
        }
        return order < 0 ? Result.Outdated.OUTDATED : Result.Done.DONE;
    }

    /**
     * Stages a change.
     *
     * @param transaction of which it is a part, and which has called {@link #checkCollection}; or null
     */
    public Result.Written stage(long sequence, long time, @Nullable TransactionId transaction, Change change) {
        PartitionPlace place = change.place();
        if (place == null) {
            return change.written();
        }
        ChangeRecord stored = new ChangeRecord(sequence, change.stored(), change.after(), transaction, time);
        return new Result.Written(
                change.before(), change.after(), stage(place, change.storageKey(), stored, change.isExpiry()));
    }

    /**
     * What a write changes.
     *
     * @param transaction of which it is a part, or null
     * @param sharesLocks whether it takes one of the {@link SharedLocks} if it can
     * @throws StoreException if the write is refused; TRANSACTION_CONFLICT if a transaction has locked the item, GUARDED if one guards it
     */
    public Change change(ItemCommand command, @Nullable TransactionId transaction, boolean sharesLocks) {
        boolean isPart = transaction != null;
        boolean isCheck = command instanceof ItemCommand.CheckItem;
        byte[] storageKey = command.storageKey();
        PartitionPlace place = catalog.served(storageKey);
        if (place == null || place.index() != null) {
            throw CatalogRefusals.moved();
        } else if (prepared.holder(storageKey) != null
                && !(sharesLocks && isCheck && canShare(command) && PreparedItems.outlastsHolder(writes, storageKey))) {
            throw StoreException.conflict();
        } else if (!isCheck && shares.isGuarded(storageKey, transaction)) {
            throw CatalogRefusals.guarded();
        }
        IndexedValue value = guards.valueOf(storageKey);
        Item stored = value == null ? stored(storageKey) : guards.read(value, storageKey);
        Item before = stored == null ? null : place.table().current(stored);
        Item after = WriteEffect.after(command, place.table(), before, isPart);
        if (catalog.staged().forks().isFrozen(place.table())) {
            refuseFrozen(place.table(), isCheck);
        }
        if (prepared.isShared(storageKey) && !SharedLocks.allows(place.table(), command, after)) {
            throw StoreException.conflict();
        }
        boolean nothing = isCheck || (before == null && after == null && value == null);
        return new Change(
                nothing ? null : place,
                storageKey,
                stored,
                before,
                after,
                isCheck,
                command instanceof ItemCommand.DeleteItem delete && delete.isExpiry());
    }

    /** The delete of a parent checks a stamp, which a fork of the guards may have replaced. Its client plans again, and then waits for the child table. */
    private static void refuseFrozen(Table table, boolean isCheck) {
        if (GuardOwners.isGuardTable(table.name())) {
            throw StoreException.schemaChanged(ForkName.tableOf(table.name()));
        } else if (!isCheck) {
            throw CatalogRefusals.inDraft(table);
        }
    }

    /**
     * Checks the unique values that a transaction hands from one row to another, if indexes stand for their guards.
     *
     * @throws StoreException TRANSACTION_CANCELED, as if the condition on a guard were false
     */
    public void checkHandOvers(List<Change> all) {
        Map<ByteBuffer, Change> byKey = new HashMap<>();
        Function<byte[], @Nullable Item> rowAfter = key -> {
            if (byKey.isEmpty()) {
                all.forEach(each -> byKey.put(ByteBuffer.wrap(each.storageKey()), each));
            }
            Change change = byKey.get(ByteBuffer.wrap(key));
            return change == null ? read(key) : change.after();
        };
        for (int i = 0; i < all.size(); i++) {
            Change change = all.get(i);
            IndexedValue value = change.isCheck() || change.before() == null || change.after() == null
                    ? null
                    : guards.valueOf(change.storageKey());
            if (value != null && guards.isKeptByAnother(value, change.after(), rowAfter)) {
                List<StoreException.Reason> reasons =
                        new ArrayList<>(Collections.nCopies(all.size(), StoreException.Reason.NONE));
                reasons.set(i, new StoreException.Reason(StoreException.conditionFailed(null)));
                throw StoreException.cancelled(reasons);
            }
        }
    }

    /**
     * Checks the size of the item collection.
     *
     * @throws StoreException ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED if the change makes the item collection too large
     */
    public void checkCollection(Change change) {
        PartitionPlace place = change.place();
        if (place != null && !place.table().localIndexes().isEmpty()) {
            ChangeRecord stored = new ChangeRecord(0, change.stored(), change.after());
            ItemCollections.Growth growth = growth(place.table(), stored, localDifferences(place.table(), stored));
            if (growth != null) {
                collections.check(growth);
            }
        }
    }

    /** Whether one of the {@link SharedLocks} is enough for a write. */
    public boolean canShare(ItemCommand command) {
        PartitionPlace place = catalog.served(command.storageKey());
        return place != null && SharedLocks.canShare(place.table(), command);
    }

    /** Stages what a transaction has prepared, also where its partition is about to leave; where the table is gone, nothing. */
    public void stagePrepared(long sequence, long time, byte[] storageKey, PreparedItem item) {
        Item after = item.after();
        PartitionPlace place = catalog.hosted(storageKey);
        Item before = stored(storageKey);
        if (place != null && (before != null || after != null)) {
            stage(
                    place,
                    storageKey,
                    new ChangeRecord(sequence, before, after, item.transaction(), time),
                    item.outcome() == PreparedItem.Outcome.EXPIRED);
        }
    }

    /** Deletes an item that has expired. One that a transaction has locked or guards, or that is not served here, stays for now. */
    public void stageExpiry(long sequence, long time, byte[] storageKey, Instant now) {
        PartitionPlace place = catalog.served(storageKey);
        String attribute = place == null ? null : place.table().timeToLive().attribute();
        if (place == null || attribute == null || isLocked(place, storageKey)) {
            return;
        }
        Item item = stored(storageKey);
        if (item != null && Expiry.at(attribute, now).test(place.table().current(item))) {
            stage(place, storageKey, new ChangeRecord(sequence, item, null, null, time), true);
        }
    }

    private boolean isLocked(PartitionPlace place, byte[] storageKey) {
        return catalog.staged().forks().concern(place.table())
                || prepared.holder(storageKey) != null
                || prepared.isShared(storageKey)
                || shares.isGuarded(storageKey, null);
    }

    /** Stores an item in the generation of its table. Returns false if a transaction has locked it. */
    boolean stageConversion(long sequence, long time, PartitionPlace place, byte[] storageKey) {
        if (isLocked(place, storageKey)) {
            return false;
        }
        ConversionHistory conversions = place.table().conversions();
        Item item = stored(storageKey);
        if (item != null && ItemGenerations.isOutdated(conversions, item)) {
            stage(
                    place,
                    storageKey,
                    new ChangeRecord(sequence, item, ItemGenerations.current(conversions, item), null, time),
                    Cause.CONVERSION,
                    null);
        }
        return true;
    }

    /** Why an item is written. */
    private enum Cause {
        REQUEST,
        EXPIRY,
        CONVERSION,
        HIDDEN_KEYS
    }

    /**
     * Stages an item, or its absence, exactly as the partition's current set has it, with its commit time. Nothing can be refused here. That
     * set also records the change for indexes.
     *
     * @param partition the id that the partition is going to have
     */
    public void stageArrived(Table table, int partition, byte[] storageKey, @Nullable Item after) {
        Item before = stored(storageKey);
        if (before != null || after != null) {
            ChangeRecord change = new ChangeRecord(0, before, after);
            List<IndexDifference> local = localDifferences(table, change);
            stage(new ItemLocation(table, partition, storageKey), change, local, growth(table, change, local));
        }
    }

    /** Where an item is to lie, and which partition counts it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record ItemLocation(Table table, int partition, byte[] storageKey) {}

    /** The item as it is with what is staged. */
    public @Nullable Item read(byte[] storageKey) {
        IndexedValue value = guards.valueOf(storageKey);
        return value == null
                ? catalog.staged().converted(storageKey, stored(storageKey))
                : guards.read(value, storageKey);
    }

    private @Nullable Item stored(byte[] storageKey) {
        byte[] bytes = writes.get(storageKey);
        return bytes == null ? null : ItemEncoding.decode(bytes);
    }

    private long stage(PartitionPlace place, byte[] storageKey, ChangeRecord change, boolean isExpiry) {
        Cause cause = isExpiry ? Cause.EXPIRY : Cause.REQUEST;
        if (guards.valueOf(storageKey) == null) {
            return stage(place, storageKey, change, cause, null);
        }
        // An index stands for this guard. A delete still removes one that was stored before the index was filled.
        Item former = change.after() == null ? stored(storageKey) : null;
        return former == null
                ? WriteResponse.NO_COLLECTION
                : stage(
                        place,
                        storageKey,
                        new ChangeRecord(change.sequence(), former, null, change.transaction(), change.time()),
                        cause,
                        null);
    }

    /**
     * Answers the size that the item collection has from here on.
     *
     * @param merged the origin of a change from another region, which no limit refuses; null for a write here
     */
    private long stage(
            PartitionPlace place, byte[] storageKey, ChangeRecord change, Cause cause, @Nullable Origin merged) {
        Table table = place.table();
        int partition = place.partition().id();
        List<IndexDifference> local = localDifferences(table, change);
        ItemCollections.Growth growth = growth(table, change, local);
        if (growth != null && change.transaction() == null && merged == null && cause != Cause.CONVERSION) {
            collections.check(growth);
        }
        versions.written(storageKey, change.sequence());
        folding.beforeWrite(change.sequence(), table, storageKey);
        byte[] encoded = stage(new ItemLocation(table, partition, storageKey), change, local, growth);
        if (table.replication().isGlobal()) {
            origins.stage(
                    place, storageKey, change, merged == null ? origins.after(table, storageKey, change) : merged);
        }
        Journal journal = table.journal();
        if (journal != null) {
            writes.batch().put(journal.key(change.time(), storageKey), encoded == null ? new byte[0] : encoded);
        }
        if (cause == Cause.HIDDEN_KEYS) {
            entries.countGrowth(table, change.after(), bytes(change));
        } else {
            if (!table.globalIndexes().isEmpty() && !entries.tryStage(table, partition, change)) {
                changes.append(writes.batch(), partition, change);
            }
            shards.append(place, change, cause == Cause.EXPIRY);
        }
        if (place.partition().relocation() != null) {
            DirtyKeys.stage(writes.batch(), partition, storageKey, change.sequence());
        }
        return growth == null ? WriteResponse.NO_COLLECTION : growth.size();
    }

    private ItemCollections.@Nullable Growth growth(Table table, ChangeRecord change, List<IndexDifference> local) {
        return table.localIndexes().isEmpty()
                ? null
                : collections.grow(table.items(), partitionKey(table, change), growth(change, local));
    }

    /** Returns the item as it is stored, or null if it is deleted. */
    private byte @Nullable [] stage(
            ItemLocation place,
            ChangeRecord change,
            List<IndexDifference> local,
            ItemCollections.@Nullable Growth growth) {
        Table table = place.table();
        int partition = place.partition();
        byte[] encoded = change.after() == null ? null : ItemEncoding.encode(change.after(), change.time());
        writes.at(change.time());
        WriteBatch batch = writes.batch();
        if (encoded == null) {
            batch.delete(place.storageKey());
        } else {
            batch.put(place.storageKey(), encoded);
        }
        statistics.add(partition, table.id(), count(change), bytes(change));
        for (int i = 0; i < local.size(); i++) {
            stageLocal(partition, table.localIndexes().get(i), local.get(i));
        }
        if (growth != null) {
            collections.stage(growth);
        }
        return encoded;
    }

    private static List<IndexDifference> localDifferences(Table table, ChangeRecord change) {
        if (table.localIndexes().isEmpty()) {
            return List.of();
        }
        List<IndexDifference> differences = new ArrayList<>();
        for (Index index : table.localIndexes()) {
            differences.add(IndexDifference.of(index, change.before(), change.after()));
        }
        return differences;
    }

    private void stageLocal(int partition, Index index, IndexDifference difference) {
        IndexEntry removed = difference.removed();
        if (removed != null) {
            writes.batch().delete(removed.storageKey());
        }
        IndexEntry put = difference.put();
        if (put != null) {
            writes.batch().put(put.storageKey(), ItemEncoding.encode(put.item()));
        }
        statistics.add(partition, index.id(), difference.entryGrowth(), difference.byteGrowth());
    }

    private static AttributeValue partitionKey(Table table, ChangeRecord change) {
        Item item = change.after() != null ? change.after() : change.before();
        AttributeValue value = item == null
                ? null
                : table.current(item).get(table.key().partition().name());
        if (value == null) {
            throw new IllegalStateException("an item without its partition key");
        }
        return value;
    }

    private static long growth(ChangeRecord change, List<IndexDifference> local) {
        long growth = bytes(change);
        for (IndexDifference difference : local) {
            growth += difference.byteGrowth();
        }
        return growth;
    }

    private static int count(ChangeRecord change) {
        return (change.after() == null ? 0 : 1) - (change.before() == null ? 0 : 1);
    }

    private static long bytes(ChangeRecord change) {
        return (long) size(change.after()) - size(change.before());
    }

    private static int size(@Nullable Item item) {
        return item == null ? 0 : item.sizeBytes();
    }
}
