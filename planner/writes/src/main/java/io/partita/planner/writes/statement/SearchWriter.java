package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Search;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.OptimisticRun;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.request.GuardedWrites;
import io.partita.planner.writes.send.ChunkedWrites;
import io.partita.planner.writes.send.Written;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * UPDATE and DELETE without a key: finds the items, and writes them in chunks while it goes on reading. Where the scan
 * policy may stop the search, all items are found before the first is written. If it fails half-way, the message has the
 * exact count of what was written.
 */
final class SearchWriter {
    private final SqlTable table;
    private final Search search;
    private final MovedRows moved;
    private final GuardedWrites writes;
    private final ReadContext context;
    private final String verb;
    private final String again;

    SearchWriter(WritePlan.UpdateEach update, ReadContext context) {
        this.table = update.table();
        this.search = update.search();
        this.moved = new MovedRows(update.table(), context);
        this.writes = new GuardedWrites(
                        update.table(), update.guard(), update.assignments(), update.returned(), context.arguments())
                .reporting(moved::note);
        this.context = context;
        this.verb = "updated";
        this.again = isRepeatable(update)
                ? "executed again, it goes on with the others"
                : "executed again, it also updates those again that its WHERE still selects";
    }

    SearchWriter(WritePlan.DeleteEach delete, ReadContext context) {
        this.table = delete.table();
        this.search = delete.search();
        this.moved = new MovedRows(delete.table(), context);
        this.writes = new GuardedWrites(delete.table(), delete.guard(), null, delete.returned(), context.arguments())
                .reporting(moved::note);
        this.context = context;
        this.verb = "deleted";
        this.again = "executed again, it goes on with the others";
    }

    /** Whether an update makes of an item that has been updated what it is already. */
    private static boolean isRepeatable(WritePlan.UpdateEach update) {
        return update.assignments().stream()
                .noneMatch(assignment -> assignment instanceof WritePlan.SetTo set && !isRepeatable(set.value()));
    }

    private static boolean isRepeatable(WritePlan.UpdateValue value) {
        return value instanceof WritePlan.Given
                || value instanceof WritePlan.AtOrElse
                || (value instanceof WritePlan.MadeByStore made && made.form() instanceof WritePlan.FirstKnown);
    }

    Written execute() {
        try (ChunkedWrites chunks = new ChunkedWrites(table, context, verb)) {
            try (Cursor<Item> found = find(context)) {
                if (search.allFirst() || context.scans().mayBeStopped()) {
                    CollectedRows.forEach(
                            () -> nextRow(found), chunks.memory(), row -> write(CollectedRows.item(row), chunks));
                } else {
                    for (Item item = found.next(); item != null; item = found.next()) {
                        write(item, chunks);
                    }
                }
                chunks.send();
                if (!(search.access().path() instanceof AccessPath.KeyLookup)) {
                    moved.follow(this::searchAgain, false, writes, chunks);
                }
                return chunks.finish();
            } catch (QueryException failure) {
                throw chunks.halfWay(failure, again);
            }
        }
    }

    private void searchAgain(Consumer<Item> reader) {
        try (ReadState state = context.state().later();
                Cursor<Item> found = find(context.again(state))) {
            for (Item item = found.next(); item != null; item = found.next()) {
                reader.accept(item);
            }
        }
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

    private void write(Item item, ChunkedWrites chunks) {
        chunks.add(item, () -> writes.of(item));
    }
}
