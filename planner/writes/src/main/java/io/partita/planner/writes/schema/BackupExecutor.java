package io.partita.planner.writes.schema;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.schema.change.TableChanges;
import io.partita.planner.writes.schema.restore.TableRestore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes BACKUP, DROP BACKUP and RESTORE, and waits until they are done. */
public record BackupExecutor(
        ItemStore store, SqlCatalog catalog, Arguments arguments, Execution execution, TableRestore restore) {

    public BackupExecutor(SqlCatalog catalog, ReadContext reads, TableChanges changes) {
        this(
                reads.store(),
                catalog,
                reads.arguments(),
                reads.execution(),
                new TableRestore(catalog, reads, changes, new TableLifecycle(reads, catalog, changes)::discard));
    }

    public void execute(Plan.OfBackups plan) {
        try {
            if (plan instanceof Plan.BackingUp backup) {
                backUp(backup);
            } else if (plan instanceof Plan.DroppingBackup dropping) {
                drop(dropping);
            } else if (plan instanceof Plan.Restoring restoring) {
                Instant time = restoring.time() == null
                        ? null
                        : Moments.instant(restoring.time().evaluate(Row.EMPTY, arguments), arguments, "AT");
                restore.run(restoring.tables().stream()
                        .map(table -> time == null
                                ? request(table, restoring.backup())
                                : RestoreRequest.at(table.source(), time, table.target()))
                        .toList());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private void backUp(Plan.BackingUp plan) {
        List<Backup> begun = store.backups()
                .create(plan.table(), plan.name() == null ? Backup.nameAt(arguments.now()) : plan.name());
        if (!begun.isEmpty()) {
            await(begun.get(0).id());
        }
    }

    private void await(BackupId backup) {
        long unused = store.backups().await(Job.Kind.BACKUP, backup.table(), backup.label(), items -> {
            try {
                execution.checkRunning();
            } catch (QueryException stopped) {
                throw QueryException.of(stopped.code(), stopped.getMessage() + "; the backup goes on", stopped);
            }
        });
    }

    private static boolean isCalled(Backup backup, String text) {
        return backup.name().equals(text)
                || backup.id().label().equals(text)
                || backup.id().equals(BackupId.ofArn(text));
    }

    private void drop(Plan.DroppingBackup plan) {
        List<BackupId> ids = store.backups().list(null).stream()
                .filter(backup -> isCalled(backup, plan.backup()))
                .map(Backup::id)
                .toList();
        List<String> labels = ids.stream().map(BackupId::label).distinct().toList();
        if (labels.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    labels.size() + " backups have the name '" + plan.backup()
                            + "'; give an id of SHOW BACKUPS instead");
        } else if (ids.isEmpty() && !plan.ifExists()) {
            throw noBackup("there is no backup '" + plan.backup() + "'");
        }
        ids.forEach(store.backups()::delete);
    }

    private static StoreException noBackup(String text) {
        return new StoreException(ErrorCode.BACKUP_NOT_FOUND, text + "; SHOW BACKUPS lists them");
    }

    private RestoreRequest request(Plan.RestoredTable plan, @Nullable String wanted) {
        if (wanted == null && catalog.hasTable(plan.source()) && store.backups().window(plan.source()) != null) {
            return RestoreRequest.at(plan.source(), null, plan.target());
        }
        String name = Objects.requireNonNullElse(wanted, "");
        List<Backup> backups = store.backups().list(plan.source());
        if (backups.isEmpty() && plan.ignoresCase()) {
            backups = store.backups().list(null).stream()
                    .filter(backup -> backup.id().table().equalsIgnoreCase(plan.source()))
                    .toList();
        }
        Backup newest = Stream.concat(ofFormerTable(plan.source()).stream(), backups.stream())
                .sorted(Comparator.comparing(Backup::created))
                .filter(backup -> name.isEmpty() ? backup.state() == Backup.State.AVAILABLE : isCalled(backup, name))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> noBackup(
                        "table \"" + plan.source() + "\" has no backup" + (name.isEmpty() ? "" : " '" + name + "'")));
        return RestoreRequest.of(newest.id(), plan.target());
    }

    /** The parts that stand for a table in backups of the database, if a change of its key had just freed its name. */
    private List<Backup> ofFormerTable(String table) {
        try {
            return catalog.isOnPartita() ? store.backups().list(SystemTable.FORMER + table) : List.of();
        } catch (StoreException failure) {
            // A policy may name only the table, and its name may be too long to have a companion.
            if (failure.code() == ErrorCode.ACCESS_DENIED || failure.code() == ErrorCode.VALIDATION) {
                return List.of();
            }
            throw failure;
        }
    }
}
