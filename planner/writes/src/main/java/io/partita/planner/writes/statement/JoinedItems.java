package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.request.RowsByKey;
import io.partita.planner.writes.send.WriteKeys;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The items that a query with joins or subqueries finds. All of them are found before the first is written.
 *
 * @param query runs it anew each time
 * @param mayRepeat whether a join can find an item more than once
 */
record JoinedItems(Supplier<RowSource> query, SqlTable table, boolean mayRepeat, Execution execution)
        implements ItemsToChange {
    @Override
    public void forEach(MemoryBound memory, Consumer<Item> writer) {
        if (mayRepeat && execution.isInDraft()) {
            forEachSorted(writer);
            return;
        }
        Set<PrimaryKey> seen = new HashSet<>();
        try (RowSource found = query.get()) {
            CollectedRows.forEach(found::next, memory, row -> {
                Item item = CollectedRows.item(row);
                if (!mayRepeat || seen.add(key(item))) {
                    writer.accept(item);
                }
            });
        }
    }

    /** A draft takes more keys than the memory holds. */
    private void forEachSorted(Consumer<Item> writer) {
        try (RowsByKey rows = new RowsByKey(execution)) {
            try (RowSource found = query.get()) {
                for (AttributeValue row = found.next(); row != null; row = found.next()) {
                    rows.add(key(CollectedRows.item(row)), row);
                }
            }
            boolean unused = rows.forEachFirst(row -> writer.accept(CollectedRows.item(row)));
        }
    }

    private PrimaryKey key(Item item) {
        return KeyValues.of(WriteKeys.schema(table), item);
    }

    @Override
    public void readAgain(Consumer<Item> reader) {
        try (RowSource found = query.get()) {
            for (AttributeValue row = found.next(); row != null; row = found.next()) {
                reader.accept(CollectedRows.item(row));
            }
        }
    }

    @Override
    public boolean mayChooseOthers() {
        return true;
    }

    @Override
    public boolean followsMovedRows() {
        return true;
    }
}
