package io.partita.shell;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.engine.partitions.archive.ArchivedDatabase.Restorable;
import io.partita.shell.backup.DatabaseRestore;
import io.partita.shell.backup.RestoredConstraints;
import io.partita.shell.backup.RestoredSettings;
import io.partita.shell.progress.Progress;
import io.partita.shell.transfer.SqlName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita backup restore}: one table within its database, or a whole database from its archive. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "partita backup restore TABLE --as=NEW --url=DATABASE [OPTIONS]",
            "       partita backup restore --archive=PLACE --url=DATABASE [OPTIONS]"
        },
        description = "Restores a table under a new name, or all tables of an archive into an empty database.")
final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private BackupSource source;

    @Parameters(
            arity = "0..1",
            paramLabel = "TABLE",
            description = "The table. With --archive, the default is all tables.")
    private @Nullable String table;

    @Option(names = "--as", paramLabel = "NEW", description = "The name of the new table.")
    private @Nullable String target;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Such as 2026-05-17T09:30:00Z; without a zone, in that of this machine. Default: the latest.")
    private @Nullable String time;

    @Option(names = "--backup", paramLabel = "NAME", description = "The name or id of a backup, in place of a time.")
    private @Nullable String backup;

    @Option(names = "--skip-missing", description = "Restore the other tables although the archive lacks some.")
    private boolean skipsMissing;

    @Override
    public Integer call() throws ConnectionFailedException, SQLException {
        source.require(time == null || backup == null, "give --at or --backup, not both");
        Instant at = time == null ? null : instant(time);
        if (source.archive == null) {
            source.require(
                    table != null && target != null,
                    "give the TABLE and --as with the name of the new one, or --archive for a whole database");
            source.require(!skipsMissing, "--skip-missing is for --archive only; leave it out");
            source.changing(false, (connection, store) -> restoreTable(connection, store, at));
            return ExitCode.OK;
        }
        source.require(source.url != null, "give --url of the database to restore into");
        source.require(target == null || table != null, "--as needs the TABLE that it renames");
        try (ObjectStore objects = source.openArchive()) {
            ArchivedDatabase database = source.archived(objects);
            ArchivedDatabase.Contents contents = backup == null
                    ? database.at(Objects.requireNonNullElse(at, Instant.MAX))
                    : database.inBackup(backup);
            List<Restorable> chosen = chosen(contents);
            List<Restorable> tables = chosen.stream()
                    .filter(each -> !each.name().equals(SystemTable.DATABASE_MARK))
                    .toList();
            source.changing(true, (connection, store) -> {
                RestoredSettings settings = new RestoredSettings(store, source::print);
                new DatabaseRestore(store, Progress.onErrors("restoring")).run(tables, contents.tables(), () -> {
                    settings.takeFrom(chosen);
                    new RestoredConstraints(source.address(), source::print).build(tables);
                });
            });
            tables.forEach(
                    each -> source.print(each.name() + ": as at " + each.time().truncatedTo(ChronoUnit.MILLIS)
                            + (each.backup() == null
                                    ? ""
                                    : ", from backup " + each.backup().name())));
        }
        return ExitCode.OK;
    }

    private Instant instant(String text) {
        try {
            TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    text.strip().replaceFirst(" ", "T").replace(" ", ""), ZonedDateTime::from, LocalDateTime::from);
            return parsed instanceof LocalDateTime wall
                    ? wall.atZone(ZoneId.systemDefault()).toInstant()
                    : Instant.from(parsed);
        } catch (DateTimeParseException malformed) {
            throw source.wrongUsage("--at takes a date and a time, such as 2026-05-17T09:30:00Z or '2026-05-17 11:30'");
        }
    }

    private List<Restorable> chosen(ArchivedDatabase.Contents contents) {
        if (table != null) {
            Restorable found = contents.tables().stream()
                    .filter(each -> each.name().equals(table))
                    .findFirst()
                    .or(() -> contents.tables().stream()
                            .filter(each -> RestoreMark.ownName(each.name()).equals(table))
                            .findFirst())
                    .orElseThrow(() -> StoreException.validation(
                            "The archive has no table " + table + " there; see partita backup list --archive"));
            return List.of(new Restorable(Objects.requireNonNullElse(target, table), found.items(), found.backup()));
        }
        List<String> absent = new ArrayList<>(contents.missing());
        if (absent.remove(SystemTable.DATABASE_MARK)) {
            source.print(
                    "The archive has only backups of single tables, without the settings of their database; ALTER DATABASE sets them.");
        }
        String missing = String.join(", ", absent);
        if (!missing.isEmpty() && !skipsMissing) {
            throw StoreException.validation("The archive has neither a history nor a backup of " + missing
                    + "; add --skip-missing to restore the other tables");
        }
        absent.forEach(name -> source.print(name + ": not in the archive"));
        return contents.tables();
    }

    /** The statement also gives the new table a sequence of its own. */
    private void restoreTable(Connection connection, ItemStore store, @Nullable Instant at) throws SQLException {
        String name = Objects.requireNonNull(target);
        try (Statement statement = connection.createStatement()) {
            String sql =
                    "RESTORE TABLE " + SqlName.quoted(Objects.requireNonNull(table)) + " AS " + SqlName.quoted(name)
                            + (at != null
                                    ? " AT '" + at + "'"
                                    : backup != null ? " FROM BACKUP " + statement.enquoteLiteral(backup) : "");
            Progress progress = Progress.onErrors("restoring " + name);
            ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
            try {
                Future<?> unused =
                        watch.scheduleWithFixedDelay(() -> progress.at(-1, items(store, name)), 1, 1, TimeUnit.SECONDS);
                statement.execute(sql);
                RestoredConstraints.reportWarnings(statement, source::print);
            } finally {
                watch.shutdownNow();
            }
            progress.end(items(store, name));
        }
    }

    private static long items(ItemStore store, String table) {
        try {
            return store.backups().follow(Job.Kind.RESTORE, table, "").items();
        } catch (StoreException notBegun) {
            return 0;
        }
    }
}
