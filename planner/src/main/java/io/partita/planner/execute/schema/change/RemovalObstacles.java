package io.partita.planner.execute.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.TableIntent;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.session.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds what would refuse one of several tables of a DROP TABLE or TRUNCATE, before the first of them has lost its rows. */
record RemovalObstacles(Settling settling) {
    void checkDrop(List<String> names) {
        List<Lock> locks = new ArrayList<>();
        for (SqlTable table : idle(names)) {
            if (table.definition().settings().deletionProtected()) {
                throw StoreException.validation(
                        "Table " + table.name() + " is protected against deletion; disable deletion protection first");
            }
            requireRights(table, List.of("DeleteTable"));
            locks.addAll(OpenWriters.locks(table, TableRules.NONE));
        }
        ChangeContext context = settling.context();
        if (context.execution().options().has(Meaning.PATIENT_DEFINITIONS)) {
            context.writers().await(locks.stream().distinct().toList(), () -> {});
        }
    }

    void checkTruncate(List<String> names) {
        for (SqlTable table : idle(names)) {
            requireRights(
                    table,
                    table.definition().settings().stream().isOn()
                            ? List.of("Scan", "BatchWriteItem")
                            : List.of("DeleteTable", "CreateTable"));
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
    private void requireRights(SqlTable table, List<String> actions) {
        Set<String> denied = settling.context().store().rights(table.name()).denied();
        actions.stream().filter(denied::contains).findFirst().ifPresent(action -> {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "The user is not authorized to perform: dynamodb:" + action + " on the table " + table.name()
                            + "; no table has changed");
        });
    }
}
