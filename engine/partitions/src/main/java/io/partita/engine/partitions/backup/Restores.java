package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.archive.Replay;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Restores tables from backups and histories. A restore is a job whose id is the name of the new table. Safe for any number of threads. */
final class Restores implements JobWork {
    private final BackupContext context;
    private final BackupRecords records;
    private final JobRunner jobs;
    private final OnDemandBackups backups;
    private final PointsInTime points;

    Restores(
            BackupContext context,
            BackupRecords records,
            JobRunner jobs,
            OnDemandBackups backups,
            PointsInTime points) {
        this.context = context;
        this.records = records;
        this.jobs = jobs;
        this.backups = backups;
        this.points = points;
    }

    TableDescription start(RestoreRequest request) {
        Map<String, String> parts = new HashMap<>(Map.of(Job.SOURCE, request.source()));
        TableDefinition definition;
        Replay replay;
        if (request.label() == null) {
            Table table = context.table(request.source());
            Archive.Moment moment = points.moment(table, request.time());
            parts.put(Archive.HISTORY, moment.history());
            replay = points.replay(moment.history(), moment.time());
            // As at Amazon, indexes and throughput are those of today. The columns belong to the items.
            definition = BackupContext.source(table, 0)
                    .restored(request.target())
                    .withSchema(replay.table().definition().schema());
        } else {
            StoredBackup stored = backups.complete(new BackupId(request.source(), request.label()));
            parts.put(Job.LABEL, request.label());
            replay = stored.replay(records.files());
            definition = stored.source().restored(request.target());
        }
        parts.put(Job.TIME, TimedNames.instant(replay.time()).toString());
        TableDefinition target =
                request.overrides() == null ? definition : request.overrides().apply(definition);
        TableValidation.check(target);
        Job job = jobs.start(
                        new Job(Job.Kind.RESTORE, target.name(), context.host.now(), parts, target), replay.bytes())
                .unlessFailed();
        return new TableDescription(
                target, TableDescription.Status.CREATING, 0, job.started(), TableDescription.Size.ZERO, Map.of());
    }

    @Override
    public void run(Run run) {
        Job job = run.job();
        String label = job.request().get(Job.LABEL);
        Replay replay = label == null
                ? points.replay(job.text(Archive.HISTORY), Instant.parse(job.text(Job.TIME)))
                : backups.complete(new BackupId(job.text(Job.SOURCE), label)).replay(records.files());
        replay.read(context::checkOpen, item -> {
            run.put(item);
            run.count(Job.ITEMS, 1);
        });
    }
}
