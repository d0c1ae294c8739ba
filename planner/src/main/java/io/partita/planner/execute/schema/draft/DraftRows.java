package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.execute.schema.change.DraftedTable;
import io.partita.planner.execute.schema.change.RowRoom;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.StoredItems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one table of a draft. A scratch table has those that the draft has written, and another one the keys that it has deleted.
 * Before a range is read, the other rows of that range are copied there too, so the engine of the scratch table answers the whole request.
 * The copies stay right, because the draft holds their table. For one thread at a time.
 */
final class DraftRows {

    private static final ReadOptions PAGE =
            ReadOptions.DEFAULT.withConsistent(true).withLimit(1_000);

    /** A read of so many keys is worth asking whether their source has any rows. */
    private static final int MANY_KEYS = 500;

    private final ItemStore base;
    private final Scratch scratch;
    private final LongConsumer spending;
    private final KeySchema key;
    private final @Nullable String source;
    private final Conversion conversion;
    private final List<IndexDefinition> indexes;

    /** The same for all rows that conversions have made of each other. */
    private final Object lineage;

    private @Nullable String rows;
    private @Nullable String deleted;
    private boolean isWritten;
    private boolean isComplete;
    private boolean isSourceCounted;

    /** No converted row of the source has more bytes. */
    private int mostSourceBytes = ItemSize.MAX_ITEM_BYTES;

    /** Whether the scratch table may have rows that the commit must not write. */
    private boolean hasCopies;

    /** The rows of a table as the draft finds, creates or empties it. */
    DraftRows(ItemStore base, Scratch scratch, LongConsumer spending, DraftedTable table) {
        this(base, scratch, spending, table, new Object());
    }

    private DraftRows(ItemStore base, Scratch scratch, LongConsumer spending, DraftedTable table, Object lineage) {
        this.base = base;
        this.scratch = scratch;
        this.spending = spending;
        this.key = table.definition().key();
        this.source = table.source();
        this.conversion = table.conversion();
        this.indexes = table.definition().indexes().stream()
                .filter(index -> !index.isGlobal())
                .collect(Collectors.toCollection(ArrayList::new));
        this.lineage = lineage;
        this.isComplete = source == null;
    }

    Object lineage() {
        return lineage;
    }

    KeySchema key() {
        return key;
    }

    /** Whether they are exactly those of the table that all clients see. */
    boolean arePristine() {
        return source != null && !isWritten && conversion.equals(Conversion.NONE);
    }

    boolean areNone() {
        return source == null && rows == null;
    }

    TableDescription.Size ownSize() {
        return rows == null
                ? TableDescription.Size.ZERO
                : scratch.store().describeTable(rows).size();
    }

    /** Returns converted copies, so that a savepoint can come back to these. */
    DraftRows converted(DraftedTable table, Conversion more) {
        DraftRows next = new DraftRows(base, scratch, spending, table, lineage);
        measureSource(table, more);
        next.mostSourceBytes = mostSourceBytes + more.growth();
        for (String own : Stream.of(deleted, rows)
                .filter(name -> name != null && isWritten)
                .toList()) {
            pages(options -> scratch.store().scan(new ScanRequest(own, null, 0, 1, options)), items -> {
                requireRoom(table, more, items);
                spending.accept(items.stream().mapToLong(Item::sizeBytes).sum());
                next.put(items.stream()
                        .map(item -> own.equals(rows)
                                ? new RowLog.Image(own, more.apply(item), true)
                                : new RowLog.Image(own, item, false))
                        .toList());
            });
        }
        next.hasCopies = hasCopies;
        next.isComplete |= isComplete && isWritten;
        return next;
    }

    /** The draft holds the source, so one scan usually serves all its conversions. */
    private void measureSource(DraftedTable table, Conversion more) {
        if (source == null || more.growth() == 0 || mostSourceBytes + more.growth() <= ItemSize.MAX_ITEM_BYTES) {
            return;
        }
        int safe = ItemSize.MAX_ITEM_BYTES - conversion.growth() - more.growth();
        IntSummaryStatistics sizes = new IntSummaryStatistics();
        pages(options -> base.scan(new ScanRequest(source, null, 0, 1, options)), items -> {
            for (Item item : items) {
                sizes.accept(item.sizeBytes());
                if (item.sizeBytes() > safe) {
                    requireRoom(
                            table,
                            more,
                            List.copyOf(get(List.of(KeyValues.of(key, item))).values()));
                }
            }
        });
        mostSourceBytes = Math.max(0, sizes.getMax()) + conversion.growth();
    }

    private void requireRoom(DraftedTable table, Conversion more, List<Item> items) {
        more.overflowing(items).findFirst().ifPresent(row -> {
            throw RowRoom.lacking("the row " + new ItemId(table.name(), KeyValues.of(key, row)).text(key));
        });
    }

    /** Returns the rows of some keys. The keys of absent rows are left out. */
    Map<PrimaryKey, Item> get(Collection<PrimaryKey> keys) {
        Map<PrimaryKey, Item> found = rows == null ? new HashMap<>() : fetch(scratch.store(), rows, keys);
        if (!isComplete && !isSourceCounted && keys.size() >= MANY_KEYS) {
            isSourceCounted = true;
            isComplete = isSourceEmpty();
        }
        if (!isComplete) {
            fetch(
                            base,
                            source,
                            undeleted(keys.stream()
                                    .filter(each -> !found.containsKey(each))
                                    .toList()))
                    .forEach((each, item) -> found.put(each, converted(item)));
        }
        return found;
    }

    /** The count of guards lacks those for which an index stands. */
    private boolean isSourceEmpty() {
        try {
            return source != null
                    && !GuardOwners.isGuardTable(source)
                    && base.count(source, null, true).equals(OptionalLong.of(0));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return false;
        }
    }

    private Item converted(Item item) {
        return conversion.equals(Conversion.NONE) ? item : conversion.apply(item);
    }

    private List<PrimaryKey> undeleted(List<PrimaryKey> keys) {
        Set<PrimaryKey> gone = deleted == null
                ? Set.of()
                : fetch(scratch.store(), deleted, keys).keySet();
        return keys.stream().filter(each -> !gone.contains(each)).toList();
    }

    private Map<PrimaryKey, Item> fetch(ItemStore store, String table, Collection<PrimaryKey> keys) {
        StoredItems items = new StoredItems(store);
        items.fetch(table, key, List.copyOf(keys));
        Map<PrimaryKey, Item> found = new HashMap<>();
        keys.forEach(each -> found.computeIfAbsent(each, absent -> items.take(new ItemId(table, each))));
        return found;
    }

    /** Replaces rows. A deleted key stays noted, which only says that its row of the source no longer counts. */
    void put(List<RowLog.Image> images) {
        isWritten = true;
        List<WriteRequest> writes = new ArrayList<>(images.size());
        List<WriteRequest> notes = new ArrayList<>();
        for (RowLog.Image image : images) {
            if (image.exists()) {
                writes.add(new WriteRequest.Put(table(), image.item(), WriteOptions.DEFAULT));
            } else {
                deleted = deleted == null ? scratch.create(key, List.of()) : deleted;
                writes.add(new WriteRequest.Delete(table(), KeyValues.of(key, image.item()), WriteOptions.DEFAULT));
                notes.add(new WriteRequest.Put(deleted, image.item(), WriteOptions.DEFAULT));
            }
        }
        scratch.send(notes);
        scratch.send(writes);
    }

    /** Puts rows back as they were before a write. */
    void restore(List<RowLog.Image> images) {
        hasCopies = true;
        retain(List.of());
        put(images);
    }

    /** Whether the scratch table has many rows, and they are exactly what the commit has to write. */
    boolean areBulkOfPuts() {
        return !hasCopies && deleted == null && ownSize().items() > PAGE.limit();
    }

    /** Passes on the rows of the scratch table, page by page. */
    void scan(Consumer<List<Item>> action) {
        pages(options -> scratch.store().scan(new ScanRequest(table(), null, 0, 1, options)), items -> {
            if (!items.isEmpty()) {
                action.accept(items);
            }
        });
    }

    /** The scratch table, which has only the rows that were written or loaded. */
    String table() {
        if (rows == null) {
            rows = scratch.create(key, indexes);
        }
        return rows;
    }

    /** Drops the global indexes of the scratch table but these. They would refuse the values of a column that has another type by now. */
    void retain(List<IndexDefinition> kept) {
        for (IndexDefinition index : List.copyOf(indexes)) {
            if (index.isGlobal() && !kept.contains(index)) {
                scratch.store().updateTable(new TableUpdate.DropIndex(table(), index.name()));
                indexes.remove(index);
            }
        }
    }

    /** An index is built when it is first read. */
    void provide(IndexDefinition index) {
        if (!indexes.contains(index)) {
            scratch.store().updateTable(new TableUpdate.AddIndex(table(), index));
            indexes.add(index);
        }
    }

    /** A scan of guards lacks those for which an index stands, so it never has all of them. */
    void loadAll() {
        load(options -> base.scan(new ScanRequest(source, null, 0, 1, options)), false);
        isComplete |= !GuardOwners.isGuardTable(String.valueOf(source));
    }

    /**
     * Copies the rows of a range of the source that the draft has not written.
     *
     * @param areEntries whether the range is of an index, which may lack attributes
     */
    void load(Function<ReadOptions, Page> range, boolean areEntries) {
        if (isComplete) {
            return;
        }
        hasCopies = true;

        pages(range, items -> {
            Map<PrimaryKey, Item> found =
                    items.stream().collect(Collectors.toMap(item -> KeyValues.of(key, item), item -> item));
            Set<PrimaryKey> known =
                    fetch(scratch.store(), table(), found.keySet()).keySet();
            List<PrimaryKey> missing = undeleted(found.keySet().stream()
                    .filter(each -> !known.contains(each))
                    .toList());
            Collection<Item> whole = areEntries
                    ? fetch(base, source, missing).values()
                    : missing.stream().map(found::get).toList();
            spending.accept(whole.stream().mapToLong(Item::sizeBytes).sum());
            scratch.send(whole.stream()
                    .<WriteRequest>map(item -> new WriteRequest.Put(table(), converted(item), WriteOptions.DEFAULT))
                    .toList());
        });
    }

    private static void pages(Function<ReadOptions, Page> range, Consumer<List<Item>> action) {
        ReadOptions options = PAGE;
        do {
            CallLimit.current().check();
            Page page = range.apply(options);
            action.accept(page.items());
            options = PAGE.startingAfter(page.lastKey());
        } while (options.startKey() != null);
    }
}
