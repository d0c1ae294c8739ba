package io.partita.planner.writes.schema.change;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.BatchBackoff;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Empties a table. Where the store cannot do it at once, it reads its keys, and deletes what they name. Items that are
 * written meanwhile may stay.
 */
public final class Truncation {
    private static final int COUNTED_PAGE_ROWS = 200;

    private final ItemStore store;
    private final SqlCatalog catalog;
    private final BatchBackoff backoff;
    private final Fence fence;
    private long deleted;

    public Truncation(ChangeContext context, Fence fence) {
        this.store = context.store();
        this.catalog = context.catalog();
        this.backoff = new BatchBackoff(context.reads().workers().pause(), context.execution());
        this.fence = fence;
    }

    /** Whether a table has a stream, or a history that the user may know of. Its rows are then deleted one by one. */
    public static boolean recordsDeletions(ItemStore store, SqlTable table) {
        try {
            return table.definition().settings().stream().isOn()
                    || store.backups().window(table.name()) != null;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED && failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
            return false;
        }
    }

    /** Counts the items first, because a truncation that stopped at its budget would be half done. */
    static void checkBudget(ChangeContext context, SqlTable table) {
        if (context.store().capabilities().tableChanges()
                && !table.definition().settings().stream().isOn()) {
            return;
        }
        ReadOptions options = ReadOptions.DEFAULT.withLimit(COUNTED_PAGE_ROWS);
        do {
            Page page = context.store().scan(new ScanRequest(table.name(), null, 0, 1, options));
            context.execution().addRequest(page.consumed(), page.scannedCount(), page.count());
            // The strong read that follows costs twice as much as this one.
            context.checkBudget(table.name(), 3);
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
    }

    /**
     * Removes all items of a table.
     *
     * @throws QueryException if it cannot go on; the message says how many items are gone
     */
    public void truncate(String table) {
        try {
            // A stream and a history have to show each deletion.
            if (!store.capabilities().tableChanges()
                    || store.describeTable(table).definition().settings().stream()
                            .isOn()
                    || !truncateUnlessRecovered(table)) {
                deleteEach(table);
            }
        } finally {
            catalog.invalidate(table);
        }
    }

    /** The store is asked for a history only after it has refused, because that needs a further permission. */
    private boolean truncateUnlessRecovered(String table) {
        try {
            fence.around(() -> store.updateTable(new TableUpdate.Truncate(table)));
            return true;
        } catch (StoreException refusal) {
            if (refusal.code() != ErrorCode.VALIDATION || store.backups().window(table) == null) {
                throw refusal;
            }
            return false;
        }
    }

    private void deleteEach(String table) {
        try {
            deleteAll(table);
        } catch (StoreException failure) {
            throw failure.isSchemaChanged() ? failure : halfWay(QueryException.of(failure));
        } catch (QueryException failure) {
            throw halfWay(failure);
        }
    }

    private QueryException halfWay(QueryException failure) {
        return deleted == 0
                ? failure
                : QueryException.of(
                        failure.code(),
                        failure.getMessage() + " (items deleted before: " + deleted
                                + "; TRUNCATE again deletes the rest)",
                        Objects.requireNonNullElse(failure.getCause(), failure));
    }

    private void deleteAll(String table) {
        KeySchema key = store.describeKeys(table).definition().key();
        Projection keys = Projection.of(key.attributes().stream()
                .map(attribute -> Path.of(attribute.name()))
                .toList());
        ScanRequest next = new ScanRequest(
                table, null, 0, 1, ReadOptions.DEFAULT.withConsistent(true).withProjection(keys));
        while (true) {
            Page page = store.scan(next);
            delete(table, key, page.items());
            if (page.lastKey() == null) {
                return;
            }
            next = next.withOptions(next.options().startingAfter(page.lastKey()));
        }
    }

    private void delete(String table, KeySchema key, List<Item> items) {
        int most = store.capabilities().maxBatchWrite();
        List<WriteRequest> left = new ArrayList<>();
        for (Item item : items) {
            left.add(new WriteRequest.Delete(table, keyOf(key, item), WriteOptions.DEFAULT));
        }

        while (!left.isEmpty()) {

            List<WriteRequest> batch = left.subList(0, Math.min(most, left.size()));
            List<WriteRequest> unprocessed = send(batch);
            deleted += batch.size() - unprocessed.size();
            backoff.after(batch.size(), unprocessed.size());
            batch.clear();
            left.addAll(unprocessed);
        }
    }

    /** What is left of a batch. The service refuses one of which it can process nothing. */
    private List<WriteRequest> send(List<WriteRequest> batch) {
        try {
            return fence.around(() -> store.batchWrite(new BatchWriteRequest(batch)))
                    .unprocessed();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.THROTTLED) {
                throw failure;
            }
            return List.copyOf(batch);
        }
    }

    private static PrimaryKey keyOf(KeySchema key, Item item) {
        return new PrimaryKey(
                item.get(key.partition().name()),
                key.sort() == null ? null : item.get(key.sort().name()));
    }
}
