package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.backup.Labels;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Segment;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.SegmentWriter;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.JobRunner;
import io.partita.engine.partitions.routing.snapshot.Cut;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes, finds and deletes backups. A backup is a base of its own, so it depends on nothing else in the archive. Safe for any number of threads. */
final class OnDemandBackups implements JobWork {
    private static final String NAME = "name";
    private static final int MOST_LOOKS = 100;

    private final BackupContext context;
    private final BackupRecords records;
    private final JobRunner jobs;
    private final Archiver archiver;
    private final Labels labels;
    private final BackupScope scope;

    /** By label, the snapshots that were opened before the callers got their answers. A further attempt opens a later one. */
    private final Map<String, Frozen> prepared = new ConcurrentHashMap<>();

    /**
     * A snapshot, and its tables with the names and definitions that they had when it was opened.
     *
     * @param schemas by the ids of the tables, with their sequences
     */
    private record Frozen(Cut cut, List<Table> tables, Map<Integer, TableSchema> schemas) {}

    OnDemandBackups(
            BackupContext context, BackupRecords records, JobRunner jobs, Archiver archiver, BackupScope scope) {
        this.scope = scope;
        this.context = context;
        this.records = records;
        this.jobs = jobs;
        this.archiver = archiver;
        this.labels = new Labels(context.host()::random);
    }

    List<Backup> create(@Nullable String table, String name) {
        Backup.checkName(name);
        List<Table> tables = table != null ? List.of(context.table(table)) : scope.all();
        if (tables.isEmpty()) {
            return List.of();
        }
        ArchiveFiles unused = records.checkedFiles();
        Instant now = context.host().now();
        String label = labels.next(now);
        Map<String, String> parts = new HashMap<>(BackupScope.parts(table, tables));
        parts.put(NAME, name);
        Job job = new Job(Job.Kind.BACKUP, label, now, parts, null);
        boolean isSmall = tables.stream().mapToLong(context::bytes).sum() <= BackupContext.SMALL_BYTES;
        jobs.start(job, () -> isSmall && prepared.containsKey(label)).unlessFailed();
        List<Backup> begun =
                records.backups(label).stream().map(StoredBackup::backup).toList();
        // A job that has failed in the background has removed them already. The caller learns why when it follows the
        // job.
        return begun.isEmpty()
                ? tables.stream()
                        .map(each ->
                                stored(job, each, TimedNames.micros(now), null).backup())
                        .toList()
                : begun;
    }

    /** Opens the snapshot of a job and reports it, or returns null if a table is in a commit or has just changed. The snapshot is released if anything fails. */
    private @Nullable Frozen tryFreeze(Job job, Consumer<Frozen> report) {
        List<Table> before = scope.of(job);
        if (BackupScope.inCommit(before).isPresent()) {
            return null;
        }
        Cut cut = context.cutAtOneMoment(before);
        try {
            // The items belong to a schema only if the table had it all the time. A whole commit can leave the same
            // schema behind.
            List<Table> after = scope.of(job);
            if (!versions(after).equals(versions(before))) {
                context.store().release(cut.snapshot());
                return null;
            }
            Frozen frozen =
                    new Frozen(cut, after, after.stream().collect(Collectors.toMap(Table::id, this::withSequences)));
            report.accept(frozen);
            return frozen;
        } catch (RuntimeException failure) {
            context.store().release(cut.snapshot());
            throw failure;
        }
    }

    private static Map<Integer, Long> versions(List<Table> tables) {
        return tables.stream().collect(Collectors.toMap(Table::id, Table::version));
    }

    private Frozen freeze(Job job) {
        for (int looks = 0; looks < MOST_LOOKS; looks++) {
            scope.awaitCommits(job);
            Frozen frozen = tryFreeze(job, later -> {});
            if (frozen != null) {
                return frozen;
            }
        }
        throw new StoreException(
                ErrorCode.UNAVAILABLE, "The tables of the backup keep changing; take it when the migration has ended");
    }

    private TableSchema withSequences(Table table) {
        return SavedSequences.withCurrent(table.definition().schema(), context.store());
    }

    @Override
    public void prepare(Job job) {
        Frozen frozen = tryFreeze(
                job, opened -> recordBegun(job, opened.tables(), opened.cut().time()));
        if (frozen == null) {
            recordBegun(job, scope.of(job), context.micros());
        } else {
            prepared.put(job.id(), frozen);
        }
    }

    private void recordBegun(Job job, List<Table> tables, long time) {
        tables.forEach(table -> records.put(stored(job, table, time, null)));
    }

    /** @param base null while the backup is being made */
    private StoredBackup stored(Job job, Table table, long time, @Nullable Segment base) {
        Backup backup = new Backup(
                new BackupId(table.name(), job.id()),
                job.text(NAME),
                base == null ? Backup.State.CREATING : Backup.State.AVAILABLE,
                TimedNames.instant(time),
                null,
                context.bytes(table),
                base == null ? BackupContext.source(table, 0) : base.table());
        return new StoredBackup(backup, table.id(), base == null ? null : new SegmentChain(base.name(), null));
    }

    @Override
    public void run(Run run) {
        Job job = run.job();
        Frozen first = prepared.remove(job.id());
        List<StoredBackup> earlier = records.backups(job.id());
        if (first == null && earlier.stream().anyMatch(stored -> stored.backup().state() != Backup.State.CREATING)) {
            // An earlier attempt has copied all tables, and a caller may rely on that copy.
            List<StoredBackup> copies = StoredBackup.in(records.files(), job.id());
            if (!copies.isEmpty()) {
                publish(copies);
                return;
            }
        }
        Frozen frozen = first == null ? freeze(job) : first;
        Cut cut = frozen.cut();
        try {
            ArchiveFiles archive = records.checkedFiles();
            jobs.checkOwned(job);
            earlier.forEach(stored -> archive.delete(stored.folder()));
            if (first == null) {
                // The tables may be others by now.
                recordBegun(job, frozen.tables(), cut.time());
                earlier.stream()
                        .filter(stored -> !frozen.schemas().containsKey(stored.table()))
                        .forEach(records::delete);
            }
            List<StoredBackup> copies = new ArrayList<>();
            for (Table table : frozen.tables()) {
                SegmentWriter base = SegmentWriter.ofBase(
                        archive,
                        stored(job, table, cut.time(), null).folder(),
                        cut.time(),
                        context.host().random());
                copies.add(stored(
                                job,
                                table,
                                cut.time(),
                                TableScan.copy(context, table, cut, base, archive, () -> run.count(Job.ITEMS, 1)))
                        .withSchema(frozen.schemas().get(table.id())));
            }
            jobs.checkOwned(job);
            StoredBackup.write(archive, copies);
            jobs.checkOwned(job);
            publish(copies);
        } catch (StoreException failure) {
            // A database is backed up again without the table that has gone.
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND && BackupScope.isDatabase(job)
                    ? new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(failure.getMessage()), failure)
                    : failure;
        } finally {
            context.store().release(cut.snapshot());
        }
    }

    private void publish(List<StoredBackup> copies) {
        copies.forEach(records::put);
        // A restore of the whole database finds the tables in an inventory.
        archiver.round();
    }

    @Override
    public void abandon(Job job) {
        records.backups(job.id()).stream()
                .filter(stored -> stored.backup().state() == Backup.State.CREATING)
                .forEach(this::delete);
    }

    List<StoredBackup> list(@Nullable String table) {
        return records.backups().stream()
                .filter(this::isShown)
                .filter(stored -> table == null || stored.backup().id().table().equals(table))
                .toList();
    }

    private boolean isShown(StoredBackup stored) {
        Instant expires = stored.backup().expires();
        return stored.backup().state() != Backup.State.DELETED
                && (expires == null || expires.isAfter(context.host().now()));
    }

    StoredBackup find(BackupId id) {
        return records.backups(id.label()).stream()
                .filter(this::isShown)
                .filter(stored -> stored.backup().id().equals(id))
                .findFirst()
                .orElseThrow(() -> new StoreException(ErrorCode.BACKUP_NOT_FOUND, "Backup not found: " + id));
    }

    /** The same for a backup whose items are needed. */
    StoredBackup complete(BackupId id) {
        StoredBackup stored = find(id);
        if (stored.chain() == null) {
            throw new StoreException(ErrorCode.BACKUP_IN_USE, "Backup is being created: " + id);
        }
        return stored;
    }

    void delete(BackupId id) {
        StoredBackup stored = complete(id);
        if (stored.backup().expires() != null) {
            throw StoreException.validation("Invalid Request: User is not allowed to delete the system backup with arn "
                    + id + ". It will automatically expire on "
                    + stored.backup().expires().truncatedTo(ChronoUnit.SECONDS));
        } else if (jobs.isRunningWith(Job.LABEL, id.label())) {
            throw new StoreException(ErrorCode.BACKUP_IN_USE, "Backup is being used to restore table: " + id);
        }
        delete(stored);
    }

    /** If the archive is away, {@link Housekeeping} deletes the files later. */
    private void delete(StoredBackup stored) {
        records.put(stored.with(Backup.State.DELETED));
        context.attempt("deleting the files of a backup", () -> {
            records.files().delete(stored.folder());
            records.delete(stored);
        });
    }

    /** Keeps the last state of a table that is about to be dropped. The backup refers to its history. */
    void keepDropped(Table table, History history) {
        Instant time = TimedNames.instant(history.complete());
        TableDescription.Size size = context.store().describeTable(table.name()).size();
        Backup backup = new Backup(
                new BackupId(table.name(), labels.next(time)),
                table.name() + "$DeletedTableBackup",
                Backup.State.AVAILABLE,
                time,
                time.plus(Duration.ofDays(RecoveryWindow.MOST_DAYS)),
                size.bytes(),
                BackupContext.source(table, size.items()).withSchema(withSequences(table)));
        StoredBackup stored = new StoredBackup(backup, table.id(), history.chain());
        StoredBackup.write(records.files(), List.of(stored));
        records.put(stored);
    }
}
