package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.plans.WritePlan.Search;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.OptimisticRun;
import io.partita.planner.queries.read.context.ReadContext;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The items that one access path finds. They are written while it goes on reading, unless the scan policy may stop it. */
record SearchedItems(Search search, ReadContext context) implements ItemsToChange {
    @Override
    public void forEach(MemoryBound memory, Consumer<Item> writer) {
        try (Cursor<Item> found = find(context)) {
            if (search.allFirst() || context.scans().mayBeStopped()) {
                CollectedRows.forEach(() -> nextRow(found), memory, row -> writer.accept(CollectedRows.item(row)));
            } else {
                for (Item item = found.next(); item != null; item = found.next()) {
                    writer.accept(item);
                }
            }
        }
    }

    @Override
    public void readAgain(Consumer<Item> reader) {
        try (ReadState state = context.state().later();
                Cursor<Item> found = find(context.again(state))) {
            for (Item item = found.next(); item != null; item = found.next()) {
                reader.accept(item);
            }
        }
    }

    @Override
    public boolean mayChooseOthers() {
        return false;
    }

    @Override
    public boolean followsMovedRows() {
        return !(search.access().path() instanceof AccessPath.KeyLookup);
    }

    private Cursor<Item> find(ReadContext run) {
        Function<ReadContext, Cursor<Item>> opening = in -> TableReader.open(search.access(), in, Demand.ALL);
        Cursor<Item> confirmed = OptimisticRun.of(run, opening, HeapSize::of);
        return confirmed == null ? opening.apply(run) : confirmed;
    }

    private static @Nullable AttributeValue nextRow(Cursor<Item> found) {
        Item item = found.next();
        return item == null ? null : AttributeValue.of(item.attributes());
    }
}
