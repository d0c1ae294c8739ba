package io.partita.engine.api.backup;

import io.partita.engine.api.table.TableDefinition;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Restores a table from one of its backups, or from its history.
 *
 * @param label of the backup, or null for the history
 * @param time in the history, or null for the latest
 * @param overrides changes the indexes or the throughput of the new table. Only a store in this process takes it
 */
public record RestoreRequest(
        String source,
        @Nullable String label,
        @Nullable Instant time,
        String target,
        RestoreGroup group,
        @Nullable UnaryOperator<TableDefinition> overrides) {
    /** For a table that is restored alone. */
    public RestoreRequest(
            String source,
            @Nullable String label,
            @Nullable Instant time,
            String target,
            @Nullable UnaryOperator<TableDefinition> overrides) {
        this(source, label, time, target, RestoreGroup.NONE, overrides);
    }

    public static RestoreRequest of(BackupId backup, String target) {
        return new RestoreRequest(backup.table(), backup.label(), null, target, null);
    }

    public static RestoreRequest at(String source, @Nullable Instant time, String target) {
        return new RestoreRequest(source, null, time, target, null);
    }

    public RestoreRequest with(UnaryOperator<TableDefinition> newOverrides) {
        return new RestoreRequest(source, label, time, target, group, newOverrides);
    }

    public RestoreRequest in(RestoreGroup newGroup) {
        return new RestoreRequest(source, label, time, target, newGroup, overrides);
    }
}
