package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.archive.ChainCheck;
import io.partita.engine.partitions.archive.KeyJoin;
import io.partita.engine.partitions.archive.Replay;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.archive.VersionCursor;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.snapshot.Cut;
import java.util.List;
import java.util.Objects;

/** Checks all files of a table in the archive, rebuilds the table from its history, and compares that with its items. The job's id is the table's name. */
final class Verification implements JobWork {
    private final BackupContext context;
    private final BackupRecords records;
    private final Histories histories;
    private final OnDemandBackups backups;
    private final PointsInTime points;

    Verification(
            BackupContext context,
            BackupRecords records,
            Histories histories,
            OnDemandBackups backups,
            PointsInTime points) {
        this.context = context;
        this.records = records;
        this.histories = histories;
        this.backups = backups;
        this.points = points;
    }

    @Override
    public void prepare(Job job) {
        if (backups.list(job.id()).isEmpty() && context.table(job.id()).journal() == null) {
            throw new StoreException(
                    ErrorCode.RECOVERY_OFF, "Table " + job.id() + " has neither a backup nor point-in-time recovery");
        }
    }

    @Override
    public void run(Run run) {
        String name = run.job().id();
        for (StoredBackup stored : backups.list(name)) {
            if (stored.chain() != null) {
                ChainCheck.of(records.files(), stored.chain(), context::checkOpen);
                stored.replay(records.files()).read(context::checkOpen, item -> run.count(Job.ITEMS, 1));
            }
        }
        Table table = context.catalog().visible().table(name);
        if (table != null && table.journal() != null) {
            Archive.Moment latest = points.moment(table, null);
            ChainCheck.of(records.files(), points.chain(latest.history()), context::checkOpen);
            Replay unused = points.replay(
                    latest.history(),
                    Objects.requireNonNull(points.window(name)).earliest());
            compare(table, run);
        }
    }

    private void compare(Table table, Run run) {
        Cut cut = context.cut(List.of(table));
        try {
            History history = histories.catchUp(table);
            if (history.needsBase()) {
                throw new StoreException(
                        ErrorCode.OUTSIDE_WINDOW,
                        "The history of table " + table.name() + " has a gap until its next copy is in the archive");
            }
            try (VersionCursor rebuilt =
                    points.replay(history.id(), TimedNames.instant(cut.time())).items(context::checkOpen)) {
                long different = 0;
                for (KeyJoin both = new KeyJoin(rebuilt, new TableScan(context, table, cut));
                        both.next();
                        run.count(Job.ITEMS, 1)) {
                    different += Objects.equals(KeyJoin.item(both.left()), KeyJoin.item(both.right())) ? 0 : 1;
                }
                if (different > 0) {
                    throw new StoreException(
                            ErrorCode.CORRUPTION,
                            "The history of table " + table.name() + " differs from the table in " + different
                                    + " items. Make a backup, and switch point-in-time recovery off and on again");
                }
            }
        } finally {
            context.store().release(cut.snapshot());
        }
    }
}
