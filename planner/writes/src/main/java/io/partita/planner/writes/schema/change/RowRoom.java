package io.partita.planner.writes.schema.change;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.Conversion;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.send.WriteKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Refuses a change of columns for which a row has no room. That has to happen before the commit, because nothing can take the change back afterwards. */
public final class RowRoom {
    private RowRoom() {}

    /** A row has room for its new values, but not beside the old ones. A draft can make such a change. */
    private static final class NoRoomForBoth extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static QueryException lacking(SqlTable table, Item row) {

        return new QueryException(
                QueryErrorCode.VALUE_TOO_LARGE,
                name(table, row) + " would have more than 400 KB after the change; shorten or delete that row first");
    }

    static QueryException lackingForBoth(SqlTable table, Item row) {
        return QueryException.of(
                QueryErrorCode.VALUE_TOO_LARGE,
                name(table, row)
                        + " would have more than 400 KB while it holds its old and new values; shorten that row, or add a column and move the values with UPDATE",
                new NoRoomForBoth());
    }

    /** Whether a definition has failed only because it did not run in a draft. It has then changed nothing. */
    public static boolean callsForDraft(QueryException failure) {
        return failure.getCause() instanceof NoRoomForBoth;
    }

    static String name(SqlTable table, Item row) {
        String key = WriteKeys.ofRow(table, row);
        return (key.isEmpty() ? "a row" : "the row with " + key) + " of table \"" + table.name() + '"';
    }

    static boolean fits(Item row) {
        return row.sizeBytes() <= ItemSize.MAX_ITEM_BYTES;
    }

    /** Scans a table before a conversion, while its writers go on. */
    static void require(ChangeContext context, SqlTable table, Conversion conversion) {
        measure(
                context,
                table,
                conversion,
                rows -> conversion.overflowing(rows).forEach(row -> {
                    throw lacking(table, row);
                }));
    }

    /** Scans a table after a conversion, because a writer may have filled a row that the first scan had passed. The size of the table need not show that. */
    static void reportLate(ChangeContext context, SqlTable table, Conversion done) {
        if (context.execution().isInDraft()) {
            // A draft has no other writers.
            return;
        }
        Conversion defaults = new Conversion(Map.of(), Set.of(), done.filled());
        ChangeOutcome.afterwards(
                table.name(),
                "its new indexes may be missing, and its rows were not measured again",
                () -> measure(
                        context,
                        table,
                        done,
                        rows -> defaults.overflowing(rows).forEach(row -> reportLate(context, table, row))));
    }

    private static void reportLate(ChangeContext context, SqlTable table, Item row) {
        if (fits(row)) {
            warn(context, table, row, "it would have more than 400 KB");
        } else {
            context.execution()
                    .warn(new Execution.Warning(
                            Execution.Warning.NOT_ATOMIC,
                            name(table, row)
                                    + " has more than 400 KB with its new names; shorten that row with UPDATE"));
        }
    }

    private static void measure(
            ChangeContext context, SqlTable table, Conversion conversion, Consumer<List<Item>> action) {
        if (conversion.growth() > 0) {
            try (ChangeLease none = new ChangeLease(context, table, false)) {
                context.forEachPage(table, "measuring " + table.name(), none, action);
            }
        }
    }

    /** Reports a row that a committed change had to pass over. */
    static void warn(ChangeContext context, SqlTable table, Item row, String reason) {
        context.execution()
                .warn(new Execution.Warning(
                        Execution.Warning.NOT_ATOMIC,
                        name(table, row) + " did not get its part of an ALTER TABLE (" + reason
                                + "); correct that row with UPDATE, and run CHECK TABLE"));
    }
}
