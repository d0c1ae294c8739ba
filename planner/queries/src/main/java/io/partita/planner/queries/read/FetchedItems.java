package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.QualifiedCursor;
import io.partita.planner.queries.read.context.ReadPaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The items behind index entries, read from the table by key in batches, in the order of the entries. An index may
 * lag behind its table, so what comes back is asked again whether it is still what the entry said.
 */
final class FetchedItems implements Cursor<Item> {
    private final Cursor<Item> entries;
    private final Cursor<Item> items;

    private FetchedItems(Cursor<Item> entries, Cursor<Item> items) {
        this.entries = entries;
        this.items = items;
    }

    /**
     * The items.
     *
     * @param indexes those that the entries come from
     * @param isStillThere whether an item has the key by which its entry was found
     */
    static Cursor<Item> of(
            AccessRead read,
            SqlTable table,
            Collection<IndexDefinition> indexes,
            Cursor<Item> entries,
            Predicate<Item> isStillThere) {
        TableAccess access = read.access();
        KeySchema schema = table.description().definition().key();
        ReadPaths paths =
                ReadPaths.of(table, access).and(schema).and(access.filter()).and(access.remainder());
        indexes.forEach(index -> paths.and(index.key()));
        Projection projection = paths.projection();
        // A replica that lags could lack an item of which a current index has the entry.
        boolean consistent = read.isConsistent(null)
                || (!read.store().isInThisProcess()
                        && indexes.stream().anyMatch(index -> read.isCurrent(table, index)));
        BatchRead batch = new BatchRead(
                read.store(), false, read.workers().pause(), schema, table.name(), projection, consistent);
        int chunk = (int) Math.min(
                BatchGetRequest.MAX_KEYS,
                read.demand().likely() > 0
                        ? read.demand().firstPage()
                        : Math.max(1, read.demand().items()));
        int ahead = read.demand().isAll() ? read.workers().parallelism() : 1;
        Chunks chunks = new Chunks(entries, schema, chunk);
        Cursor<Item> fetched = new BatchedItems(chunks, batch, read.workers(), ahead);
        return new QualifiedCursor<>(
                new FetchedItems(entries, fetched),
                item -> isStillThere.test(item) && read.isTrue(access.filter(), item));
    }

    @Override
    public @Nullable Item next() {
        return items.next();
    }

    @Override
    public boolean isReady() {
        return items.isReady();
    }

    @Override
    public void close() {
        items.close();
        entries.close();
    }

    /** The keys of entries, by so many; one that stands twice in a chunk counts once. */
    private static final class Chunks implements Iterator<List<PrimaryKey>> {
        private final Cursor<Item> entries;
        private final KeySchema schema;
        private final int size;
        private Set<PrimaryKey> chunk = new LinkedHashSet<>();
        private boolean ended;

        Chunks(Cursor<Item> entries, KeySchema schema, int size) {
            this.entries = entries;
            this.schema = schema;
            this.size = size;
        }

        @Override
        public boolean hasNext() {
            while (!ended && chunk.size() < size) {
                Item entry = entries.next();
                ended = entry == null;
                if (entry != null) {
                    chunk.add(KeyValues.of(schema, entry));
                }
            }
            return !chunk.isEmpty();
        }

        @Override
        public List<PrimaryKey> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            List<PrimaryKey> keys = new ArrayList<>(chunk);
            chunk = new LinkedHashSet<>();
            return keys;
        }
    }
}
