package io.partita.shell;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.engine.partitions.archive.ArchivedDatabase.Restorable;
import io.partita.shell.cluster.TextTable;
import io.partita.shell.options.CommandGroup;
import io.partita.shell.progress.Progress;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita backup}: makes, lists, restores and verifies backups. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = "Makes, lists, restores and verifies backups.",
        subcommands = {
            BackupCommand.Create.class,
            BackupCommand.ListAll.class,
            RestoreCommand.class,
            BackupCommand.Verify.class
        },
        footer = {
            "",
            "Examples:",
            "  partita backup create orders --url ./data",
            "  partita backup restore orders --as orders_old --url ./data",
            "  partita backup restore --archive s3://backups/shop --url ./new"
        })
final class BackupCommand extends CommandGroup {
    /** Follows a job to its end, with progress, and returns its number of items. */
    static long await(ItemStore store, Job.Kind kind, String table, String label, String title) {
        Progress progress = Progress.onErrors(title);
        long items = store.backups().await(kind, table, label, done -> progress.at(-1, done));
        progress.end(items);
        return items;
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Backs up a table, or all tables at one moment.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private BackupSource source;

        @Parameters(
                arity = "0..1",
                paramLabel = "TABLE",
                description = "Default: all tables, with the views and sequences.")
        private @Nullable String table;

        @Option(names = "--name", paramLabel = "NAME", description = "The name of the backup. Default: the time.")
        private @Nullable String name;

        @Override
        public Integer call() throws ConnectionFailedException, SQLException {
            source.require(
                    source.archive == null,
                    "a database writes to its own archive: see --archive of the server, or -P archive=PLACE");
            source.changing(false, (connection, store) -> {
                List<Backup> begun = store.backups().create(table, name == null ? Backup.nameAt(Instant.now()) : name);
                if (begun.isEmpty()) {
                    throw StoreException.validation("The database has no tables");
                }
                BackupId id = begun.get(0).id();
                long unused = await(store, Job.Kind.BACKUP, id.table(), id.label(), "backing up");
                source.print("Backup " + begun.get(0).name() + " (" + id.label() + ") has "
                        + begun.stream().map(backup -> backup.id().table()).collect(Collectors.joining(", ")));
            });
            return ExitCode.OK;
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the histories and backups.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private BackupSource source;

        @Parameters(arity = "0..1", paramLabel = "TABLE", description = "Default: all tables.")
        private @Nullable String table;

        private final TextTable rows = new TextTable("TABLE", "NAME", "EARLIEST", "LATEST", "STATUS", "ID");

        @Override
        public Integer call() throws ConnectionFailedException, SQLException {
            source.requireOne();
            if (source.archive == null) {
                source.withDatabase(false, (connection, store) -> addAll(store));
            } else {
                try (ObjectStore objects = source.openArchive()) {
                    source.archived(objects).all().stream()
                            .filter(found -> table == null || found.name().equals(table))
                            .forEach(this::add);
                }
            }
            List<String> lines = rows.lines();
            (lines.size() == 1 ? List.of("There are no backups. Make one with: partita backup create") : lines)
                    .forEach(source::print);
            return ExitCode.OK;
        }

        private void addAll(ItemStore store) {
            for (String name : store.listTables()) {
                RecoveryWindow window =
                        table == null || name.equals(table) ? store.backups().window(name) : null;
                if (window != null) {
                    rows.add(
                            name,
                            "(continuous)",
                            window.earliest().toString(),
                            window.latest().toString(),
                            "available",
                            "");
                }
            }
            store.backups().list(table).forEach(this::add);
        }

        private void add(Restorable found) {
            if (found.backup() == null) {
                rows.add(
                        found.name(),
                        "(continuous)",
                        "",
                        found.time().truncatedTo(ChronoUnit.MILLIS).toString(),
                        "available",
                        "");
            } else {
                add(found.backup());
            }
        }

        private void add(Backup backup) {
            String time = backup.created().truncatedTo(ChronoUnit.MILLIS).toString();
            rows.add(
                    backup.id().table(),
                    backup.name(),
                    time,
                    time,
                    backup.state().name().toLowerCase(Locale.ROOT),
                    backup.id().label());
        }
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = {
                "Checks all files of the archive.",
                "With --url, it also rebuilds each table from its history, and compares the two."
            })
    static final class Verify implements Callable<Integer> {
        @Mixin
        private BackupSource source;

        @Parameters(
                arity = "0..1",
                paramLabel = "TABLE",
                description = "Default: all tables with a history or a backup.")
        private @Nullable String table;

        private int checked;
        private int failed;

        @Override
        public Integer call() throws ConnectionFailedException, SQLException {
            source.requireOne();
            if (source.archive == null) {
                source.withDatabase(
                        false,
                        (connection, store) -> names(store)
                                .forEach(name -> check(name, () -> {
                                    store.backups().verify(name);
                                    return summary(
                                            store, name, await(store, Job.Kind.VERIFY, name, "", "verifying " + name));
                                })));
            } else {
                try (ObjectStore objects = source.openArchive()) {
                    ArchivedDatabase database = source.archived(objects);
                    database.all().stream()
                            .filter(found -> table == null || found.name().equals(table))
                            .forEach(found -> check(
                                    found.name()
                                            + (found.backup() == null
                                                    ? ""
                                                    : ", backup "
                                                            + found.backup().name()),
                                    () -> files(database.check(found))));
                }
            }
            if (checked == 0) {
                throw StoreException.validation("There is neither a history nor a backup to verify");
            }
            return failed == 0 ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String files(long count) {
            return count + (count == 1 ? " file" : " files");
        }

        /** A verification reads each copy of the table, so its items are a sum. */
        private static String summary(ItemStore store, String name, long items) {
            int backups = store.backups().list(name).size();
            boolean hasHistory = hasHistory(store, name);
            List<String> copies = new ArrayList<>();
            if (backups > 0) {
                copies.add(backups + (backups == 1 ? " backup" : " backups"));
            }
            if (hasHistory) {
                copies.add("the history");
            }
            return String.format(
                    Locale.ROOT,
                    "%,d %s read in %s%s",
                    items,
                    items == 1 ? "item" : "items",
                    String.join(" and ", copies),
                    backups + (hasHistory ? 1 : 0) > 1 ? " together" : "");
        }

        /** A dropped table has only backups. */
        private static boolean hasHistory(ItemStore store, String name) {
            try {
                return store.backups().window(name) != null;
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                    throw failure;
                }
                return false;
            }
        }

        private Stream<String> names(ItemStore store) {
            return table != null
                    ? Stream.of(table)
                    : Stream.concat(
                                    store.listTables().stream()
                                            .filter(name -> store.backups().window(name) != null),
                                    store.backups().list(null).stream()
                                            .map(backup -> backup.id().table()))
                            .distinct()
                            .sorted();
        }

        private void check(String subject, Supplier<String> work) {
            checked++;
            try {
                source.print(subject + ": sound, " + work.get());
            } catch (StoreException failure) {
                failed++;
                source.print(subject + ": FAILED: " + failure.getMessage());
            }
        }
    }
}
