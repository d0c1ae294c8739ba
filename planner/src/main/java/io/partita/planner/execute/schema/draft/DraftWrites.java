package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.execute.schema.draft.DraftState.Slot;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Evaluates writes as the store would, and keeps their results in the draft. For one call. */
final class DraftWrites {

    /** The commit sends the rows of one step of the undo log together. */
    private static final int MOST_ROWS = 500;

    private static final int MOST_BYTES = 2 << 20;

    private final DraftTables tables;
    private final DraftReads reads;
    private final Map<String, Map<PrimaryKey, Item>> before = new HashMap<>();
    private final Map<String, Map<PrimaryKey, @Nullable Item>> after = new LinkedHashMap<>();

    DraftWrites(DraftTables tables, DraftReads reads) {
        this.tables = tables;
        this.reads = reads;
    }

    /** Whether a write belongs to no transaction: a sample, or the next number of a sequence that all clients see. */
    static boolean bypasses(WriteRequest write, DraftState state) {
        if (!DraftTables.isShared(write.table())) {
            return false;
        }
        return !SystemTable.holdsDefinitions(write.table())
                || (write instanceof WriteRequest.UpdateItem update
                        && update.update().actions().stream().allMatch(Update.Add.class::isInstance)
                        && !state.items().containsKey(new ItemId(write.table(), update.key())));
    }

    private TableDefinition definition(String table) {
        return DraftTables.isShared(table)
                ? SystemTable.named(table).definition()
                : tables.take(table).table().definition();
    }

    private PrimaryKey key(WriteRequest write) {
        return ItemId.of(definition(write.table()).key(), write).key();
    }

    /** Returns the outcomes of writes, each of which sees those before it. Nothing is kept yet. */
    List<WriteOutcome> evaluate(List<WriteRequest> writes) {
        writes.stream()
                .collect(Collectors.groupingBy(WriteRequest::table, TreeMap::new, Collectors.toList()))
                .forEach((table, ofTable) -> {
                    if (!DraftTables.isShared(table)) {
                        long version = tables.take(table).schemaVersion();
                        if (ofTable.stream()
                                .map(WriteRequest::options)
                                .anyMatch(options ->
                                        options.schemaVersion() != 0 && options.schemaVersion() != version)) {
                            throw StoreException.schemaChanged(table);
                        }
                    }
                    before.put(
                            table, stored(table, ofTable.stream().map(this::key).collect(Collectors.toSet())));
                    after.put(table, new LinkedHashMap<>());
                });
        return writes.stream().map(this::evaluate).toList();
    }

    private Map<PrimaryKey, Item> stored(String table, Set<PrimaryKey> keys) {
        if (!DraftTables.isShared(table)) {
            return tables.take(table).rows().get(keys);
        }
        Map<PrimaryKey, Item> found = new HashMap<>();
        keys.forEach(key -> found.computeIfAbsent(
                key,
                absent -> reads.get(new GetRequest(table, key, Projection.ALL, true))
                        .item()));
        return found;
    }

    private WriteOutcome evaluate(WriteRequest write) {
        try {
            WriteEvaluation evaluation = new WriteEvaluation(definition(write.table()), write);
            PrimaryKey key = key(write);
            Item found = after.get(write.table())
                    .getOrDefault(key, before.get(write.table()).get(key));
            if (!evaluation.isConditionTrue(found)) {
                throw StoreException.conditionFailed(write.options().returnItemOnFailure() ? found : null);
            }
            Item result = evaluation.after(found);
            if (!(write instanceof WriteRequest.Check)) {
                after.get(write.table()).put(key, result);
            }
            return new WriteOutcome.Done(new WriteResponse(evaluation.returned(found, result), Consumed.NOTHING));
        } catch (StoreException refusal) {
            return new WriteOutcome.Failed(refusal);
        }
    }

    /** Keeps the results of the writes that have succeeded. */
    void keep(UndoLog undo) {
        after.forEach((table, results) -> {
            if (DraftTables.isShared(table)) {
                results.forEach((key, item) -> tables.set(
                        tables.state()
                                .with(new ItemId(table, key), before.get(table).get(key), item),
                        SystemTable.extendsCatalog(table)));
            } else {
                keep(tables.take(table), before.get(table), results, undo);
            }
        });
    }

    private void keep(Slot slot, Map<PrimaryKey, Item> former, Map<PrimaryKey, @Nullable Item> results, UndoLog undo) {
        DraftRows rows = slot.rows();
        rows.retain(slot.table().definition().indexes());
        for (Iterator<PrimaryKey> keys = results.keySet().iterator(); keys.hasNext(); ) {
            List<RowLog.Image> olds = new ArrayList<>();
            List<RowLog.Image> news = new ArrayList<>();
            long bytes = 0;
            while (keys.hasNext() && news.size() < MOST_ROWS && bytes < MOST_BYTES) {
                PrimaryKey key = keys.next();
                RowLog.Image old = RowLog.Image.of("", rows.key(), key, former.get(key));
                RowLog.Image result = RowLog.Image.of("", rows.key(), key, results.get(key));
                olds.add(old);
                news.add(result);
                bytes += (long) old.item().sizeBytes() + result.item().sizeBytes();
            }
            tables.spend(bytes);
            undo.add(rows, olds);
            rows.put(news);
        }
    }
}
