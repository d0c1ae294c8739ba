package io.partita.planner.writes.statement;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.request.GuardedWrites;
import io.partita.planner.writes.send.ChunkedWrites;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * UPDATE and DELETE of the items that a search or a query finds, in chunks. If it fails half-way, the message has the exact count of what was
 * written. For one execution.
 */
final class ChangeStatement {
    private static final int MOST_ROUNDS = 100;
    private static final String GOES_ON = "executed again, it goes on with the others";

    private final SqlTable table;
    private final ReadContext context;
    private final MovedRows moved;

    /** The items that another writer has changed since a query found them. */
    private final Set<PrimaryKey> outdated = new HashSet<>();

    ChangeStatement(SqlTable table, ReadContext context) {
        this.table = table;
        this.context = context;
        this.moved = new MovedRows(table, context);
    }

    Written update(WritePlan.UpdateEach update) {
        return execute(
                new SearchedItems(update.search(), context),
                new GuardedWrites(table, update.guard(), update.assignments(), update.returned(), context.arguments())
                        .reporting(moved::note),
                "updated",
                isRepeatable(update)
                        ? GOES_ON
                        : "executed again, it also updates those again that its WHERE still selects");
    }

    Written delete(WritePlan.DeleteEach delete) {
        return execute(
                new SearchedItems(delete.search(), context),
                new GuardedWrites(table, delete.guard(), null, delete.returned(), context.arguments())
                        .reporting(moved::note),
                "deleted",
                GOES_ON);
    }

    Written change(WritePlan.EachFound write, Supplier<RowSource> query) {
        return execute(
                new JoinedItems(query, table, write.isJoined(), context.execution()),
                new GuardedWrites(table, write.guard(), write.assignments(), write.returned(), context.arguments())
                        .carrying(made(write))
                        .reporting(this::ended)
                        .rechecking(write.rechecked(), outdated::add),
                write.assignments() == null ? "deleted" : "updated",
                "executed again, it also writes those again that it still finds");
    }

    /** @param again what a second execution would do, for the message of a failure */
    private Written execute(ItemsToChange items, GuardedWrites writes, String verb, String again) {
        try (ChunkedWrites chunks = new ChunkedWrites(table, context, verb)) {
            try {
                write(items, item -> true, writes, chunks);
                followMoved(items, writes, chunks);
                for (int round = 1; !outdated.isEmpty(); round++) {
                    if (round == MOST_ROUNDS) {
                        throw contended();
                    }
                    context.workers().pause().inSteps(Duration.ofMillis(round), context.execution());
                    Set<PrimaryKey> keys = new HashSet<>(outdated);
                    outdated.clear();
                    write(items, item -> keys.remove(KeyValues.of(WriteKeys.schema(table), item)), writes, chunks);
                    keys.forEach(key -> moved.note(WriteKeys.schema(table).itemOf(key), false));
                    followMoved(items, writes, chunks);
                }
                return chunks.finish();
            } catch (QueryException failure) {
                throw chunks.halfWay(failure, again);
            }
        }
    }

    private static void write(
            ItemsToChange items, Predicate<Item> isWanted, GuardedWrites writes, ChunkedWrites chunks) {
        items.forEach(chunks.memory(), item -> {
            if (isWanted.test(item)) {
                chunks.add(item, () -> writes.of(item));
            }
        });
        chunks.send();
    }

    private void followMoved(ItemsToChange items, GuardedWrites writes, ChunkedWrites chunks) {
        if (outdated.isEmpty() && items.followsMovedRows()) {
            moved.follow(items::readAgain, items.mayChooseOthers(), writes, chunks);
        }
    }

    private void ended(Item row, boolean isWritten) {
        outdated.remove(KeyValues.of(WriteKeys.schema(table), row));
        moved.note(row, isWritten);
    }

    /** What the query makes beside what it reads of the items. */
    private static Set<String> made(WritePlan.EachFound write) {
        Set<String> made = new HashSet<>(write.attributes());
        write.table().description().definition().key().attributes().forEach(attribute -> made.remove(attribute.name()));
        write.guard().unchanged().forEach(made::remove);
        return made;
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

    private QueryException contended() {
        return new QueryException(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "other writers changed the item "
                        + WriteKeys.text(table, outdated.iterator().next()) + " each of the " + MOST_ROUNDS
                        + " times that the statement read it; try again");
    }
}
