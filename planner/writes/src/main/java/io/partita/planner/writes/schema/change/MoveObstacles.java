package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.planner.catalog.TableTies;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.Optional;

/** Refuses a change of a key if the new table would silently lack something that the old one has, or the writes of SDKs. */
record MoveObstacles(ChangeContext context) {

    /** @throws QueryException INVALID_STATEMENT, with the obstacle and the way around it */
    void check(SqlTable before, TableDefinition after) {
        String name = before.name();
        TableSettings settings = before.definition().settings();
        refuseIf(!after.name().equals(name), name, "RENAME TO");
        Optional<String> tie = TableTies.first(context.catalog(), before);
        refuseIf(tie.isPresent(), name, tie.orElse(""));
        // Partita's engine carries auto scaling over, and itself refuses to rename a table that has a policy.
        if (context.catalog().isOnPartita()) {
            return;
        }
        List<String> attachments = attachments(name);
        refuseIf(!attachments.isEmpty(), name, String.join(" and ", attachments));
        requireNoSdks(before, after);
        if (settings.throughput() != null) {
            context.execution()
                    .warn(
                            new Execution.Warning(
                                    Execution.Warning.AUTO_SCALING_LOST,
                                    "table \"" + name
                                            + "\" is created again with its present units; if it has auto scaling, which the driver cannot see, register that again"));
        }
    }

    /** No SDK writes a table whose key is a hidden number of the row, and a new table has no writers yet. */
    private void requireNoSdks(SqlTable before, TableDefinition after) {
        if (TableTraits.hasOnlySqlWriters(before.definition().tags())
                || TableTraits.hasOnlySqlWriters(after.tags())
                || before.definition().key().contains(PackedKey.ROW_ID)
                || isEmpty(before)) {
            return;
        }
        throw new QueryException(
                QueryErrorCode.INVALID_STATEMENT,
                "this change moves the rows of \"" + before.name()
                        + "\" into a new table, and would lose what SDKs write meanwhile; stop those programs, and say so first with "
                        + TableTraits.declaringSqlWriters(before.name()));
    }

    private boolean isEmpty(SqlTable table) {
        try (ChangeLease none = new ChangeLease(context, table, false)) {
            return !context.hasPage(table, null, none, rows -> !rows.isEmpty());
        }
    }

    private static void refuseIf(boolean applies, String table, String obstacle) {
        if (applies) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "this change gives the rows of \"" + table
                            + "\" other keys, so they move into a new table, which does not go with " + obstacle
                            + "; leave that out or turn it off, and add it afterwards, or create the new table yourself and fill it with INSERT ... SELECT");
        }
    }

    private List<String> attachments(String table) {
        try {
            return context.store().attachments(table);
        } catch (StoreException failure) {
            throw failure.code() != ErrorCode.ACCESS_DENIED
                    ? failure
                    : new StoreException(
                            ErrorCode.ACCESS_DENIED,
                            "a change of the key creates table \"" + table
                                    + "\" again, and has to know what that would lose; allow dynamodb:GetResourcePolicy and dynamodb:DescribeKinesisStreamingDestination",
                            failure);
        }
    }
}
