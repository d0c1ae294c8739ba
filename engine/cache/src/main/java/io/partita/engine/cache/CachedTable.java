package io.partita.engine.cache;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import org.jspecify.annotations.Nullable;

/**
 * What a cache knows of a table. Its entries have this object in their keys, so replacing it forgets them all. Safe
 * for any number of threads.
 */
final class CachedTable {
    private final TableDescription description;
    private final long settlingNanos;
    private final LastChange anyItem;
    private final LastChange allItems;
    private volatile boolean isReadable;
    private volatile long usedAt;
    private volatile boolean allowsWholeScans = true;

    /** The key of an item in the cache. */
    record ItemKey(CachedTable table, PrimaryKey key) {
        int bytes() {
            return 2 * (ItemSize.of(key.partition()) + (key.sort() == null ? 0 : 32 + ItemSize.of(key.sort())));
        }
    }

    /** The key of a page in the cache. */
    record PageKey(CachedTable table, Object request) {
        /** The records of a request take a few times as much as their text. */
        int bytes() {
            return 3 * request.toString().length();
        }
    }

    /** @param settlingNanos how long an eventually consistent read of its store may miss a write */
    CachedTable(TableDescription description, long settlingNanos, long now) {
        this.description = description;
        this.settlingNanos = settlingNanos;
        this.anyItem = new LastChange(now);
        this.allItems = new LastChange(now);
        this.usedAt = now;
    }

    /** False once a policy has refused a scan of whole items. */
    boolean allowsWholeScans() {
        return allowsWholeScans;
    }

    void denyWholeScans() {
        allowsWholeScans = false;
    }

    /** The same table without its entries. */
    CachedTable emptied(long now, long doubtNanos) {
        CachedTable next = new CachedTable(description, settlingNanos, now);
        next.allItems.note(0, now + Math.max(settlingNanos, doubtNanos));
        next.allItems.include(allItems);
        next.allItems.include(anyItem);
        next.isReadable = isReadable;
        next.usedAt = usedAt;
        return next;
    }

    String name() {
        return description.name();
    }

    TableDescription description() {
        return description;
    }

    long settlingNanos() {
        return settlingNanos;
    }

    /** The last change of any item, which concerns scans and global indexes. */
    LastChange anyItem() {
        return anyItem;
    }

    /** The last change of which the keys are not known. */
    LastChange allItems() {
        return allItems;
    }

    /** Whether an index, or the table for null, keeps the items of a partition key together. */
    boolean isLocal(@Nullable String index) {
        return index == null
                || description
                        .definition()
                        .index(index)
                        .filter(found -> !found.isGlobal())
                        .isPresent();
    }

    /** The key of an item, or null if it has none. */
    @Nullable
    PrimaryKey keyOf(Item item) {
        KeySchema schema = description.definition().key();
        AttributeValue partition = item.get(schema.partition().name());
        AttributeValue sort =
                schema.sort() == null ? null : item.get(schema.sort().name());
        return partition == null || (sort == null && schema.hasSort()) ? null : new PrimaryKey(partition, sort);
    }

    /** Whether the store has let the cache read the table. Before that, a write must not make its item readable. */
    boolean isReadable() {
        return isReadable;
    }

    void wasRead() {
        isReadable = true;
    }

    long usedAt() {
        return usedAt;
    }

    void use(long now) {
        usedAt = now;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** The cache counts the uses of keys by their hashes, and keeps the counts when a table is emptied. */
    @Override
    public int hashCode() {
        return name().hashCode();
    }
}
