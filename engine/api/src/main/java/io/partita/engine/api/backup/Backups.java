package io.partita.engine.api.backup;

import io.partita.engine.api.table.TableDescription;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The backups of a store. Calls that copy a table return at once, and the copy goes on as a {@link Job}. Safe for any number of threads; every failure
 * is a {@link StoreException}, with RESOURCE_NOT_FOUND for a missing table and BACKUP_NOT_FOUND for a missing backup.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Backup-and-Restore.html">Backup and restore</a>.
 */
public interface Backups {
    /** The times to which a table can be restored, or null if point-in-time recovery is off. */
    @Nullable
    RecoveryWindow window(String table);

    /** Keeps the history of a table for up to {@link RecoveryWindow#MOST_DAYS} days. 0 days switches recovery off, and forgets the history. */
    void keepHistory(String table, int days);

    /**
     * Begins a backup with every write that was acknowledged before the call.
     *
     * @param table null for all tables at one moment, which needs Partita. Their backups have the same label
     */
    List<Backup> create(@Nullable String table, String name);

    /** The backups of a table, which may have been dropped, or of all tables for null. The oldest comes first. */
    List<Backup> list(@Nullable String table);

    Backup describe(BackupId id);

    /**
     * Deletes a backup.
     *
     * @throws StoreException BACKUP_IN_USE while it is made or restored
     */
    void delete(BackupId id);

    /**
     * Begins to restore a table under a new name. The new table is CREATING, and takes no other calls, until it is whole. Its schema
     * has a {@link io.partita.engine.api.restore.RestoreMark}.
     *
     * @return the new table. The fault in the status of its schema says why that may not be the schema of the restored time
     *
     * @throws StoreException RECOVERY_OFF, OUTSIDE_WINDOW; RESOURCE_IN_USE if the name is taken; CORRUPTION with the name of a missing or damaged file
     */
    TableDescription restore(RestoreRequest request);

    /** Fails if the archive cannot take the backup that a drop of the table would leave. Only Partita knows that beforehand. */
    default void checkDrop(String table) {}

    /** Begins to check all files of a table in the archive, and to compare its history with its items. It needs Partita. */
    void verify(String table);

    /**
     * Says how far a job has come. If it still runs, the call first waits a moment, so callers need no pause of their own.
     *
     * @param table the table that is backed up, restored into or verified
     * @param label of the backup; empty for other jobs
     * @throws StoreException the failure of the job
     */
    Progress follow(Job.Kind kind, String table, String label);

    /** How many items a job has read or written. */
    record Progress(boolean isDone, long items) {}

    /** Follows a job to its end, and returns its number of items. If {@code onProgress} throws, the wait ends and the job goes on. */
    default long await(Job.Kind kind, String table, String label, LongConsumer onProgress) {
        while (true) {
            Progress progress = follow(kind, table, label);
            onProgress.accept(progress.items());
            if (progress.isDone()) {
                return progress.items();
            }
        }
    }
}
