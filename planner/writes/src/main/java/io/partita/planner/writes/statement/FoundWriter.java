package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.request.GuardedWrites;
import io.partita.planner.writes.request.RowsByKey;
import io.partita.planner.writes.send.ChunkedWrites;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** UPDATE and DELETE of the items that a query finds, in chunks, once all of them are found. */
final class FoundWriter {
    private static final int MOST_ROUNDS = 100;

    private final SqlTable table;
    private final Set<PrimaryKey> outdated = new HashSet<>();
    private final MovedRows moved;
    private final GuardedWrites writes;
    private final ReadContext context;
    private final String verb;
    private final boolean isJoined;

    FoundWriter(WritePlan.EachFound write, ReadContext context) {
        this.moved = new MovedRows(write.table(), context);
        this.writes = new GuardedWrites(
                        write.table(), write.guard(), write.assignments(), write.returned(), context.arguments())
                .carrying(made(write))
                .reporting(this::ended)
                .rechecking(write.rechecked(), outdated::add);
        this.table = write.table();
        this.context = context;
        this.isJoined = write.isJoined();
        this.verb = write.assignments() == null ? "deleted" : "updated";
    }

    /** What the query makes beside what it reads of the items. */
    private static Set<String> made(WritePlan.EachFound write) {
        Set<String> made = new HashSet<>(write.attributes());
        write.table().description().definition().key().attributes().forEach(attribute -> made.remove(attribute.name()));
        write.guard().unchanged().forEach(made::remove);
        return made;
    }

    /** @param query runs the query; again for the items that another writer has changed meanwhile */
    Written execute(Supplier<RowSource> query) {
        try (ChunkedWrites chunks = new ChunkedWrites(table, context, verb)) {
            try {
                if (isJoined && context.execution().isInDraft()) {
                    writeSorted(query, chunks);
                } else {
                    write(query, isJoined ? new HashSet<PrimaryKey>()::add : key -> true, chunks);
                }
                followMoved(query, chunks);
                for (int round = 1; !outdated.isEmpty(); round++) {
                    if (round == MOST_ROUNDS) {
                        throw contended();
                    }
                    context.workers().pause().inSteps(Duration.ofMillis(round), context.execution());
                    Set<PrimaryKey> keys = new HashSet<>(outdated);
                    outdated.clear();
                    write(query, keys::remove, chunks);
                    keys.forEach(key -> moved.note(WriteKeys.schema(table).itemOf(key), false));
                    followMoved(query, chunks);
                }
                return chunks.finish();
            } catch (QueryException failure) {
                throw chunks.halfWay(failure, "executed again, it also writes those again that it still finds");
            }
        }
    }

    private void ended(Item row, boolean isWritten) {
        outdated.remove(KeyValues.of(WriteKeys.schema(table), row));
        moved.note(row, isWritten);
    }

    private void followMoved(Supplier<RowSource> query, ChunkedWrites chunks) {
        if (outdated.isEmpty()) {
            moved.follow(
                    reader -> {
                        try (RowSource found = query.get()) {
                            for (AttributeValue row = found.next(); row != null; row = found.next()) {
                                reader.accept(CollectedRows.item(row));
                            }
                        }
                    },
                    true,
                    writes,
                    chunks);
        }
    }

    private void write(Supplier<RowSource> query, Predicate<PrimaryKey> isWanted, ChunkedWrites chunks) {
        try (RowSource found = query.get()) {
            CollectedRows.forEach(found::next, chunks.memory(), row -> {
                Item item = CollectedRows.item(row);
                if (isWanted.test(KeyValues.of(WriteKeys.schema(table), item))) {
                    chunks.add(item, () -> writes.of(item));
                }
            });
        }
        chunks.send();
    }

    private void writeSorted(Supplier<RowSource> query, ChunkedWrites chunks) {
        try (RowsByKey rows = new RowsByKey(context.execution())) {
            try (RowSource found = query.get()) {
                for (AttributeValue row = found.next(); row != null; row = found.next()) {
                    rows.add(KeyValues.of(WriteKeys.schema(table), CollectedRows.item(row)), row);
                }
            }
            boolean unused = rows.forEachFirst(row -> {
                Item item = CollectedRows.item(row);
                chunks.add(item, () -> writes.of(item));
            });
        }
        chunks.send();
    }

    private QueryException contended() {
        return new QueryException(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "other writers changed the item "
                        + WriteKeys.text(table, outdated.iterator().next()) + " each of the " + MOST_ROUNDS
                        + " times that the statement read it; try again");
    }
}
