package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.archive.Inventory;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.load.job.JobRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Deletes from the archive and the journals what nothing needs any more. Any process may do so at any time. */
final class Housekeeping {
    static final Duration PAUSE = Duration.ofHours(1);

    /** Files are kept for a day longer than the history, because a base may take that long. */
    private static final Duration MARGIN = Duration.ofDays(1);

    private final BackupContext context;
    private final BackupRecords records;
    private final Histories histories;
    private final Archiver archiver;
    private final JobRunner jobs;

    Housekeeping(BackupContext context, BackupRecords records, Histories histories, Archiver archiver, JobRunner jobs) {
        this.context = context;
        this.records = records;
        this.histories = histories;
        this.archiver = archiver;
        this.jobs = jobs;
    }

    /** Journals and histories are read before the catalog, and backups after it. So nothing new looks as if it had ended. */
    void run() {
        Map<Journal, List<Histories.Held>> backlogs = histories.backlogs();
        Collection<History> all = records.histories().values();
        Map<Journal, Table> tables = new HashMap<>();
        context.catalog().tables().stream()
                .filter(table -> table.journal() != null)
                .forEach(table -> tables.put(table.journal(), table));
        backlogs.keySet().removeAll(tables.keySet());
        backlogs.values().forEach(ended -> ended.forEach(held -> histories.trim(held, Long.MAX_VALUE)));

        List<StoredBackup> kept = new ArrayList<>();
        for (StoredBackup stored : records.backups()) {
            Instant expires = stored.backup().expires();
            if (stored.backup().state() == Backup.State.DELETED
                    || (expires != null && expires.isBefore(context.host().now()))) {
                records.files().delete(stored.folder());
                records.delete(stored);
            } else {
                kept.add(stored);
            }
        }
        for (History history : all) {
            Table table = tables.get(history.journal());
            boolean isRead = jobs.isRunningWith(Archive.HISTORY, history.id());
            OptionalLong oldestBackup = kept.stream()
                    .filter(stored ->
                            stored.chain() != null && stored.chain().folder().equals(history.folder()))
                    .mapToLong(stored -> TimedNames.micros(stored.backup().created()))
                    .min();
            if (!isRead && table != null) {
                prune(history, Math.min(ago(table.recovery().days()), oldestBackup.orElse(Long.MAX_VALUE)));
            } else if (!isRead && oldestBackup.isEmpty()) {
                records.files().delete(history.folder());
                // The newest inventory must not name these files. It comes second, because the archive may be full.
                archiver.relist();
                records.delete(history);
            }
        }

        if (!all.isEmpty() || !kept.isEmpty()) {
            Inventory.prune(records.files(), ago(RecoveryWindow.MOST_DAYS));
        }
    }

    private long ago(int days) {
        return TimedNames.micros(context.host().now().minus(Duration.ofDays(days)));
    }

    private void prune(History history, long needed) {
        long margin = TimeUnit.SECONDS.toMicros(MARGIN.toSeconds());
        // A history that has stopped keeps its last state.
        long horizon = Math.min(needed, history.complete()) - margin;
        SegmentChain chain = history.chain();
        if (chain == null
                || horizon <= history.earliest() - margin
                || horizon <= TimeUnit.MILLISECONDS.toMicros(history.journal().sinceMillis())) {
            return;
        }
        History unused = records.change(history.journal(), now -> now.from(horizon + margin));
        try {
            chain.prune(records.files(), horizon);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.OUTSIDE_WINDOW) {
                throw failure;
            }
        }
    }
}
