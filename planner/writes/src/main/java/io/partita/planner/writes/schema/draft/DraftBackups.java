package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The backups as a draft sees them. A history follows its table through a renaming, and a new table has none.
 *
 * @param origins gives the name under which all clients know a table of the draft
 */
record DraftBackups(Backups base, Function<String, Optional<String>> origins) implements Backups {
    @Override
    public @Nullable RecoveryWindow window(String table) {
        return origins.apply(table).map(base::window).orElse(null);
    }

    @Override
    public List<Backup> list(@Nullable String table) {
        return base.list(table);
    }

    @Override
    public Backup describe(BackupId id) {
        return base.describe(id);
    }

    @Override
    public Progress follow(Job.Kind kind, String table, String label) {
        return base.follow(kind, table, label);
    }

    @Override
    public void keepHistory(String table, int days) {
        throw refusal();
    }

    @Override
    public List<Backup> create(@Nullable String table, String name) {
        throw refusal();
    }

    @Override
    public void delete(BackupId id) {
        throw refusal();
    }

    @Override
    public TableDescription restore(RestoreRequest request) {
        throw refusal();
    }

    @Override
    public void verify(String table) {
        throw refusal();
    }

    private static QueryException refusal() {
        return DraftTables.refusal("a backup or a restore");
    }
}
