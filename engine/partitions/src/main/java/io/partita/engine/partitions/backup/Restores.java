package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.archive.Replay;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.JobRunner;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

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
        TableSchema schema;
        if (request.label() == null) {
            Table table = context.table(request.source());
            Archive.Moment moment = points.moment(table, request.time());
            parts.put(Archive.HISTORY, moment.history());
            replay = points.replay(moment.history(), moment.time());
            TableDefinition past = replay.table().definition();
            definition = withIndexesOf(past, BackupContext.source(table, 0).restored(request.target()));
            schema = RestoreMark.marked(
                    withSequencesAt(moment.time(), past.schema()), past.name(), request.target(), request.group());
        } else {
            StoredBackup stored = backups.complete(new BackupId(request.source(), request.label()));
            parts.put(Job.LABEL, request.label());
            replay = stored.replay(records.files());
            definition = stored.source().restored(request.target());
            schema = RestoreMark.marked(
                    withSequencesOf(request.label(), definition.schema()),
                    request.source(),
                    request.target(),
                    request.group());
        }
        if (schema.isHalfCommitted()) {
            throw StoreException.validation("At that time, table " + request.source()
                    + " had only a part of a transaction; restore an earlier or a later state");
        }
        definition = definition.withSchema(schema);
        parts.put(Job.TIME, TimedNames.instant(replay.time()).toString());
        TableDefinition target =
                request.overrides() == null ? definition : request.overrides().apply(definition);
        TableValidation.check(target);
        Job job = jobs.start(
                        new Job(Job.Kind.RESTORE, target.name(), context.host().now(), parts, target), replay.bytes())
                .unlessFailed();
        return new TableDescription(
                target, TableDescription.Status.CREATING, 0, job.started(), TableDescription.Size.ZERO, Map.of());
    }

    /**
     * As at Amazon, a restore to a time has today's indexes and throughput. But declared columns and hidden attributes belong to the items, and
     * only the indexes of that time fit them. An index that has been dropped since gets the throughput of the table.
     */
    private static TableDefinition withIndexesOf(TableDefinition past, TableDefinition today) {
        boolean isMadeBySql = !past.rules().isEmpty()
                || past.columns().stream().anyMatch(column -> past.key().contains(column.name()))
                || !past.schema().options().isEmpty();
        if (!isMadeBySql && past.schema().equals(today.schema()) && past.key().equals(today.key())) {
            return today;
        }
        TableDefinition table = today.withKey(past.key()).withIndexes(past.indexes());
        TableSettings settings = today.settings().withVectorIndexes(past.vectorIndexes());
        TableSettings.Throughput ofTable = settings.throughput();
        Map<String, TableSettings.Throughput> ofIndexes = past.indexes().stream()
                .filter(index -> ofTable != null && index.isGlobal())
                .collect(Collectors.toMap(
                        IndexDefinition::name,
                        index -> settings.indexThroughput().getOrDefault(index.name(), ofTable)));
        Map<String, UnitRates> maxima = new HashMap<>(settings.capacity().maxima());
        maxima.keySet().retainAll(table.capacityHolders());
        return table.withSettings(settings.withThroughput(ofTable, ofIndexes)
                .withCapacity(settings.capacity().withMaxima(maxima)));
    }

    /** The history of the sequences may have begun after that time. */
    private TableSchema withSequencesAt(Instant time, TableSchema schema) {
        try {
            return SavedSequences.with(schema, reader -> {
                Archive.Moment moment = points.moment(context.table(SavedSequences.table(schema)), time);
                points.replay(moment.history(), moment.time()).read(context::checkOpen, reader);
            });
        } catch (StoreException failure) {
            return switch (failure.code()) {
                case RESOURCE_NOT_FOUND, RECOVERY_OFF, OUTSIDE_WINDOW -> schema;
                default -> throw failure;
            };
        }
    }

    /** A backup of release 0.3.0 has sequences only if it has the whole database. */
    private TableSchema withSequencesOf(String label, TableSchema schema) {
        BackupId id = new BackupId(SavedSequences.table(schema), label);
        return SavedSequences.with(
                schema,
                reader -> records.backups(label).stream()
                        .filter(stored -> stored.backup().id().equals(id)
                                && stored.backup().state() == Backup.State.AVAILABLE)
                        .forEach(stored -> stored.replay(records.files()).read(context::checkOpen, reader)));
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
