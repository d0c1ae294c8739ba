package io.partita.engine.partitions.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.JobRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Puts the parts of this package together, and runs their loops. Safe for any number of threads. */
final class BackupService implements Backups, Archive {
    private static final Duration MOMENT = Duration.ofMillis(50);

    private final BackupContext context;
    private final BackupRecords records;
    private final Histories histories;
    private final JobRunner jobs;
    private final Archiver archiver;
    private final OnDemandBackups backups;
    private final PointsInTime points;
    private final Restores restores;
    private final Housekeeping housekeeping;
    private final BackgroundLoop rounds;
    private final BackgroundLoop tidying;

    BackupService(EngineParts engine, ArchiveOptions options, ItemStore database) {
        this.context = new BackupContext(engine, options);
        this.records = new BackupRecords(context);
        this.histories = new Histories(context, records);
        this.jobs = new JobRunner(context, records.table);
        this.archiver = new Archiver(context, records, histories);
        this.housekeeping = new Housekeeping(context, records, histories, archiver, jobs);
        this.backups = new OnDemandBackups(context, records, jobs, archiver, new BackupScope(context, database));
        this.points = new PointsInTime(context, records, histories, archiver, housekeeping);
        this.restores = new Restores(context, records, jobs, backups, points);
        jobs.serve(Job.Kind.BACKUP, backups);
        jobs.serve(Job.Kind.RESTORE, restores);
        jobs.serve(Job.Kind.VERIFY, new Verification(context, records, histories, backups, points));
        this.rounds = context.threads().loop("archiving", options.every(), () -> {
            archive();
            return options.every();
        });
        this.tidying = context.threads().loop("housekeeping", Housekeeping.PAUSE, () -> {
            tidy();
            return Housekeeping.PAUSE;
        });
    }

    ArchiveFiles files() {
        return records.files();
    }

    void archive() {
        archiver.roundIfNeeded();
    }

    void tidy() {
        if (context.host().leads()) {
            housekeeping.run();
        }
    }

    /** Starts the loops, unless they run. */
    void begin() {
        rounds.wakeAfter(context.options.every());
        tidying.wakeAfter(context.options.every());
        jobs.wake();
    }

    @Override
    public @Nullable RecoveryWindow window(String table) {
        return points.window(table);
    }

    @Override
    public void keepHistory(String table, int days) {
        points.keep(table, days);
        begin();
    }

    @Override
    public List<Backup> create(@Nullable String table, String name) {
        List<Backup> begun = backups.create(table, name);
        begin();
        return begun;
    }

    @Override
    public List<Backup> list(@Nullable String table) {
        return backups.list(table).stream().map(StoredBackup::backup).toList();
    }

    @Override
    public Backup describe(BackupId id) {
        return backups.find(id).backup();
    }

    @Override
    public void delete(BackupId id) {
        backups.delete(id);
    }

    @Override
    public TableDescription restore(RestoreRequest request) {
        return restores.start(request);
    }

    @Override
    public void checkDrop(String table) {
        Table found = context.engine().catalog().refreshed().table(table);
        if (found != null && found.journal() != null) {
            // The archive may answer reads and still refuse a write.
            forLastBackup(
                    found,
                    () -> context.attempt(
                            "deleting a probe",
                            records.checkedFiles().probe(context.host().random())));
        }
    }

    @Override
    public void verify(String table) {
        TableValidation.checkTableName(table);
        Job unused = jobs.start(new Job(Job.Kind.VERIFY, table, context.host().now(), Map.of(), null), Long.MAX_VALUE);
    }

    @Override
    public Progress follow(Job.Kind kind, String table, String label) {
        Job job = jobs.find(kind, kind == Job.Kind.BACKUP ? label : table);
        if (job == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: table " + table + " has no such job");
        } else if (job.unlessFailed().end() == null) {
            context.pause(MOMENT);
        }
        return new Progress(job.end() != null, job.count(Job.ITEMS));
    }

    @Override
    public void serve(Job.Kind kind, JobWork work) {
        jobs.serve(kind, work);
        if (context.engine().catalog().catalog().table(BackupRecords.TABLE) != null) {
            jobs.wake();
        }
    }

    @Override
    public Job start(Job job, long bytes) {
        if (job.target() != null) {
            TableValidation.check(job.target());
        }
        return jobs.start(job, bytes);
    }

    @Override
    public @Nullable Job job(Job.Kind kind, String id) {
        return jobs.find(kind, id);
    }

    @Override
    public List<Job> jobs(Job.Kind kind) {
        return jobs.all(kind);
    }

    @Override
    public Moment moment(String table, @Nullable Instant time) {
        return points.moment(context.table(table), time);
    }

    @Override
    public void read(String history, Instant time, Consumer<Item> reader) {
        points.replay(history, time).read(context::checkOpen, reader);
    }

    @Override
    public void compare(String history, Instant from, Instant to, Consumer<Difference> reader) {
        points.replay(history, from).compare(points.chain(history), TimedNames.micros(to), context::checkOpen, reader);
    }

    @Override
    public Figures figures() {
        return archiver.figures();
    }

    /** A table that is being filled, as callers see it. */
    TableDescription describeStaged(Table table) {
        TableDescription hidden = context.store().describeTable(table.name());
        return new TableDescription(
                hidden.definition().withName(table.name().substring(Table.HIDDEN.length())),
                TableDescription.Status.CREATING,
                hidden.version(),
                hidden.created(),
                hidden.size(),
                hidden.indexes(),
                hidden.schemaStatus());
    }

    /** Archives a new schema at once, so that a restore to a time just after it has it. */
    void afterChange(Table table) {
        context.attempt("archiving the schema of table " + table.name(), () -> histories.catchUp(table));
    }

    /** Archives the last commit of a draft while the table still has the schema of that commit. */
    void beforeChange(Table table) {
        context.attempt("archiving the schema of table " + table.name(), () -> histories.catchUpWithDraft(table));
    }

    /** Makes the backup that outlives a table with point-in-time recovery. */
    void beforeDrop(Table table) {
        forLastBackup(table, () -> {
            History history = histories.catchUp(table);
            backups.keepDropped(table, history.needsBase() ? histories.copy(table) : history);
        });
    }

    private static void forLastBackup(Table table, Runnable work) {
        try {
            work.run();
        } catch (StoreException failure) {
            throw new StoreException(
                    failure.code().outcome() == ErrorCode.Outcome.UNKNOWN ? ErrorCode.UNAVAILABLE : failure.code(),
                    "Table " + table.name()
                            + " is not dropped, because its last backup failed. To drop it without one, switch its point-in-time recovery off first. Cause: "
                            + failure.getMessage(),
                    failure);
        }
    }

    /** A database that is alone archives its last changes, because no other process will. */
    void close() {
        rounds.close();
        tidying.close();
        if (context.host().isAlone()
                && context.options.objects() != null
                && archiver.figures().failingFor().isZero()) {
            context.attempt("archiving", this::archive);
        }
        context.threads().close();
    }
}
