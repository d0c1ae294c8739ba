package io.partita.planner.execute;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.column.IdentityColumn;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Moments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Executes BACKUP, DROP BACKUP and RESTORE, and waits until they are done. */
record BackupExecutor(ItemStore store, SqlCatalog catalog, Arguments arguments, Execution execution) {

    void execute(Plan.OfBackups plan) {
        try {
            if (plan instanceof Plan.BackingUp backup) {
                backUp(backup);
            } else if (plan instanceof Plan.DroppingBackup dropping) {
                drop(dropping);
            } else if (plan instanceof Plan.Restoring restoring) {
                restore(restoring);
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private void backUp(Plan.BackingUp plan) {
        List<Backup> begun = store.backups()
                .create(plan.table(), plan.name() == null ? Backup.nameAt(arguments.now()) : plan.name());
        if (!begun.isEmpty()) {
            await(Job.Kind.BACKUP, begun.get(0).id().table(), begun.get(0).id().label());
        }
    }

    private void await(Job.Kind kind, String table, String label) {
        long unused = store.backups().await(kind, table, label, items -> {
            try {
                execution.checkRunning();
            } catch (QueryException stopped) {
                throw QueryException.of(
                        stopped.code(),
                        stopped.getMessage() + "; the " + kind.name().toLowerCase(Locale.ROOT) + " goes on",
                        stopped);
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

    private void restore(Plan.Restoring plan) {
        try {
            TableDescription unused = store.backups().restore(request(plan));
            await(Job.Kind.RESTORE, plan.target(), "");
            adopt(plan);
            catalog.invalidate(plan.target());
            catalog.settled(catalog.table(plan.target()), true, execution.options());
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_IN_USE) {
                throw QueryException.of(
                        QueryErrorCode.DUPLICATE_TABLE,
                        "there is a table \"" + plan.target() + "\" already; a restore needs a new name",
                        failure);
            }
            throw failure;
        } finally {
            catalog.invalidate(plan.target());
        }
    }

    private RestoreRequest request(Plan.Restoring plan) {
        if (plan.time() != null) {
            return RestoreRequest.at(
                    plan.source(),
                    Moments.instant(plan.time().evaluate(Row.EMPTY, arguments), arguments, "AT"),
                    plan.target());
        } else if (plan.backup() == null
                && catalog.hasTable(plan.source())
                && store.backups().window(plan.source()) != null) {
            return RestoreRequest.at(plan.source(), null, plan.target());
        }
        String name = Objects.requireNonNullElse(plan.backup(), "");
        List<Backup> backups = store.backups().list(plan.source());
        if (backups.isEmpty() && plan.ignoresCase()) {
            backups = store.backups().list(null).stream()
                    .filter(backup -> backup.id().table().equalsIgnoreCase(plan.source()))
                    .toList();
        }
        Backup newest = backups.stream()
                .filter(backup -> name.isEmpty() ? backup.state() == Backup.State.AVAILABLE : isCalled(backup, name))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> noBackup(
                        "table \"" + plan.source() + "\" has no backup" + (name.isEmpty() ? "" : " '" + name + "'")));
        return RestoreRequest.of(newest.id(), plan.target());
    }

    /** Gives the new table a sequence of its own. Amazon restores no declarations, so there it gets those that its source has now. */
    private void adopt(Plan.Restoring plan) {
        TableDescription restored = store.describeTable(plan.target());
        TableDefinition table = restored.definition();
        if (!restored.schemaStatus().guardsWrites() && catalog.hasTable(plan.source())) {
            table = table.withSchema(
                    catalog.table(plan.source()).description().definition().schema());
        }
        table = table.withSchema(TableRules.of(table.schema())
                .restored(plan.source(), plan.target())
                .in(table.schema()));
        IdentityColumn identity = IdentityColumn.of(table);
        if (identity != null) {
            table = TableLifecycle.withSequence(
                    table.withSchema(table.schema().withoutIdentityRanges()),
                    catalog.sequences().createUnderFreeName(continued(table.name(), identity)));
        }
        if (!table.equals(restored.definition())) {
            store.updateTable(new TableUpdate.Alter(
                    table.name(),
                    table.name(),
                    table.schema(),
                    null,
                    restored.schemaStatus().version()));
        }
    }

    /** It goes on where the source's sequence is now, or after the highest number if that was dropped or other regions have given numbers too. */
    private Sequence continued(String table, IdentityColumn column) {
        String name = (table + "_" + column.name() + "_seq").toLowerCase(Locale.ROOT);
        return catalog.sequences().all().stream()
                .filter(source -> column.range() == null && source.name().equals(column.sequence()))
                .findFirst()
                .map(source -> source.named(name))
                .orElseGet(() -> new Sequence(name, highest(table, column.name()) + 1, 1, 0));
    }

    private long highest(String table, String column) {
        ReadOptions options =
                ReadOptions.DEFAULT.withConsistent(true).withProjection(Projection.of(List.of(Path.of(column))));
        long highest = 0;
        do {
            Page page = store.scan(new ScanRequest(table, null, 0, 1, options));
            for (Item item : page.items()) {
                highest = item.get(column) instanceof AttributeValue.NumberValue number
                        ? Math.max(highest, number.value().longValue())
                        : highest;
            }
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return highest;
    }
}
