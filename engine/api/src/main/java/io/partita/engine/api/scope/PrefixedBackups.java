package io.partita.engine.api.scope;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The backups of the tables with a prefix. */
record PrefixedBackups(Backups backups, TablePrefix prefix) implements Backups {
    @Override
    public @Nullable RecoveryWindow window(String table) {
        return backups.window(prefix.stored(table));
    }

    @Override
    public void keepHistory(String table, int days) {
        backups.keepHistory(prefix.stored(table), days);
    }

    @Override
    public List<Backup> create(@Nullable String table, String name) {
        return backups.create(prefix.stored(required(table)), name).stream()
                .map(this::shown)
                .toList();
    }

    /** The store would take all of its tables. */
    private static String required(@Nullable String table) {
        if (table == null) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "the whole database has tables without the prefix; name a table, or connect without tablePrefix to the database partita");
        }
        return table;
    }

    @Override
    public List<Backup> list(@Nullable String table) {
        return backups.list(table == null ? null : prefix.stored(table)).stream()
                .filter(backup -> prefix.covers(backup.id().table()))
                .map(this::shown)
                .toList();
    }

    @Override
    public Backup describe(BackupId id) {
        return shown(backups.describe(stored(id)));
    }

    @Override
    public void delete(BackupId id) {
        backups.delete(stored(id));
    }

    @Override
    public TableDescription restore(RestoreRequest request) {
        UnaryOperator<TableDefinition> overrides = request.overrides();
        return prefix.shown(backups.restore(new RestoreRequest(
                prefix.stored(request.source()),
                request.label(),
                request.time(),
                prefix.stored(request.target()),
                request.group().renamed(prefix::stored),
                overrides == null ? null : table -> prefix.stored(overrides.apply(prefix.shown(table))))));
    }

    @Override
    public void checkDrop(String table) {
        backups.checkDrop(prefix.stored(table));
    }

    @Override
    public void verify(String table) {
        backups.verify(prefix.stored(table));
    }

    @Override
    public Progress follow(Job.Kind kind, String table, String label) {
        return backups.follow(kind, prefix.stored(table), label);
    }

    private BackupId stored(BackupId id) {
        return new BackupId(prefix.stored(id.table()), id.label());
    }

    private Backup shown(Backup backup) {
        SourceTable source = backup.source();
        return new Backup(
                new BackupId(prefix.shown(backup.id().table()), backup.id().label()),
                // The store names its own backups after their tables.
                backup.expires() != null && prefix.covers(backup.name()) ? prefix.shown(backup.name()) : backup.name(),
                backup.state(),
                backup.created(),
                backup.expires(),
                backup.bytes(),
                source == null
                        ? null
                        : new SourceTable(
                                prefix.shown(source.definition()),
                                source.created(),
                                source.expiry(),
                                source.recoveryDays(),
                                source.items()));
    }
}
