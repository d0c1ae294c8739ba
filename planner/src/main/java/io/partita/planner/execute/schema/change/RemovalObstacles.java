package io.partita.planner.execute.schema.change;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.TableIntent;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.session.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds what would refuse one of several tables of a DROP or TRUNCATE, before the first of them has lost its rows. */
public final class RemovalObstacles {

    private final Settling settling;

    RemovalObstacles(Settling settling) {
        this.settling = settling;
    }

    /**
     * Fails if a table is protected, or the user may not drop it.
     *
     * @param refusal begins the message, and ends with the name of the table
     */
    public static void requireDroppable(TableDefinition table, CallerRights rights, String refusal) {
        if (table.settings().deletionProtected()) {
            throw StoreException.validation(
                    refusal + " is protected against deletion; first turn that off with an SDK's UpdateTable of "
                            + table.name());
        }
        requireRights(table.name(), rights, refusal + " may not be dropped", "DeleteTable");
    }

    void checkDrop(List<String> names) {
        List<Lock> locks = new ArrayList<>();
        for (SqlTable table : idle(names)) {
            requireDroppable(table.definition(), rights(table), refusal(table));
            locks.addAll(OpenWriters.locks(table, TableRules.NONE));
        }
        ChangeContext context = settling.context();
        if (context.execution().options().has(Meaning.PATIENT_DEFINITIONS)) {
            context.writers().await(locks.stream().distinct().toList(), () -> {});
        }
    }

    void checkTruncate(List<String> names) {
        for (SqlTable table : idle(names)) {
            CallerRights rights = rights(table);
            String refusal = refusal(table) + " may not be emptied";
            if (!table.definition().settings().stream().isOn()) {
                requireRights(table.name(), rights, refusal, "DeleteTable", "CreateTable");
            }
            if (!rights.denied().isEmpty()
                    && Truncation.recordsDeletions(settling.context().store(), table)) {
                requireRights(table.name(), rights, refusal, "Scan", "BatchWriteItem");
            }
        }
    }

    /** A single table needs no check, and a draft takes its whole statement back. */
    private List<SqlTable> idle(List<String> names) {
        return names.size() < 2 || settling.context().execution().isInDraft()
                ? List.of()
                : names.stream()
                        .map(name -> settling.idle(name, TableIntent.DEFINE))
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** The catalog may still have the rights from before a grant. */
    private CallerRights rights(SqlTable table) {
        return settling.context().store().rights(table.name());
    }

    private static String refusal(SqlTable table) {
        return "no table has changed, because \"" + table.name() + '"';
    }

    private static void requireRights(String table, CallerRights rights, String refusal, String... actions) {
        for (String action : actions) {
            if (rights.denied().contains(action)) {
                throw new StoreException(
                        ErrorCode.ACCESS_DENIED,
                        refusal + " by this user, who needs dynamodb:" + action + " on " + table);
            }
        }
    }
}
