package io.partita.planner.writes.statement;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.UndoingStore;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.request.GuardedWrites;
import io.partita.planner.writes.send.ChunkedWrites;
import io.partita.planner.writes.send.WriteKeys;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows the rows that another writer moves to a new key between the search of a statement and its writes. Such a row looks deleted
 * or changed under its old key, so the statement searches again, and writes the rows that it has not written yet. For one execution.
 */
final class MovedRows {
    private final SqlTable table;
    private final ReadContext context;
    private final Contention contention;
    private final Set<PrimaryKey> written = new HashSet<>();
    private final Set<PrimaryKey> missed = new HashSet<>();

    MovedRows(SqlTable table, ReadContext context) {
        this.table = table;
        this.context = context;
        this.contention = new Contention(context.workers().pause(), context.execution());
    }

    /** Only rows of SQL tables move. A statement that is written in parts would find its own results. */
    private boolean follows() {
        return table.isSqlTable() && context.store() instanceof UndoingStore undoing && undoing.undoesFailures();
    }

    /** Notes whether a row that the search has found was written. */
    void note(Item row, boolean isWritten) {
        if (follows()) {
            (isWritten ? written : missed).add(identity(row));
        }
    }

    /** A row without a primary key keeps its id when it moves. */
    private PrimaryKey identity(Item row) {
        return hasRowIds()
                ? PrimaryKey.of(Objects.requireNonNull(row.get(PackedKey.ROW_ID)))
                : KeyValues.of(WriteKeys.schema(table), row);
    }

    private boolean hasRowIds() {
        return WriteKeys.schema(table).contains(PackedKey.ROW_ID);
    }

    /**
     * Writes the moved rows, after the writes of the first search were sent.
     *
     * @param search hands over the rows that the statement finds in the current state, without its own writes
     * @param mayChooseOthers whether the search may replace rows that still qualify, as a subquery with LIMIT does
     */
    void follow(Consumer<Consumer<Item>> search, boolean mayChooseOthers, GuardedWrites writes, ChunkedWrites chunks) {
        for (int round = 0; !missed.isEmpty() && follows(); round++) {
            if (round > 0 && !contention.pause()) {
                throw new QueryException(
                        QueryErrorCode.TRANSACTION_CONFLICT,
                        "other writers moved or deleted a row of \"" + table.name()
                                + "\" after each search of the statement; try again, or raise lockTimeout");
            }
            Set<PrimaryKey> unseen = new HashSet<>(mayChooseOthers ? written : Set.of());
            Map<PrimaryKey, Item> arrived = new LinkedHashMap<>();
            search.accept(row -> {
                PrimaryKey identity = identity(row);
                unseen.remove(identity);
                if (hasRowIds() ? missed.contains(identity) : !written.contains(identity)) {
                    chunks.memory().add(HeapSize.of(row));
                    arrived.putIfAbsent(identity, row);
                }
            });
            missed.clear();
            if (unseen.isEmpty()) {
                arrived.values().forEach(row -> chunks.add(row, () -> writes.of(row)));
                chunks.send();
            }
        }
    }
}
