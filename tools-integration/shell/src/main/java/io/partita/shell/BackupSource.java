package io.partita.shell;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.jdbc.error.Printable;
import io.partita.jdbc.open.StoreLease;
import io.partita.shell.session.DatabaseAddress;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where a command of {@code partita backup} looks: at a database, or at an archive whose database may be lost. */
final class BackupSource {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private DatabaseOptions database;

    @Option(
            names = "--url",
            order = -2,
            paramLabel = "DATABASE",
            description = "The path of a directory, //HOST:PORT of a server, or a JDBC URL.")
    @Nullable
    String url;

    @Option(
            names = "--archive",
            order = -1,
            paramLabel = "PLACE",
            description = "Read this archive itself: a directory, or s3://BUCKET/PREFIX.")
    @Nullable
    String archive;

    @Option(names = "--database", paramLabel = "ID", description = "Which database of the archive, if it has several.")
    private @Nullable String id;

    /** Work on an open database. */
    interface DatabaseWork {
        void run(Connection connection, ItemStore store) throws SQLException;
    }

    void require(boolean holds, String cure) {
        if (!holds) {
            throw wrongUsage(cure);
        }
    }

    ParameterException wrongUsage(String cure) {
        return new ParameterException(command.commandLine(), cure);
    }

    void requireOne() {
        require((url == null) != (archive == null), "give either --url of a database, or --archive");
    }

    /** @param isNew whether a missing directory is created */
    void withDatabase(boolean isNew, DatabaseWork work) throws ConnectionFailedException, SQLException {
        require(url != null, "give --url of the database");
        require(id == null || archive != null, "--database is for --archive only; leave it out");
        String written = Objects.requireNonNull(url);
        DatabaseAddress address = isNew ? database.address(written) : database.existing(written);
        try (Connection connection = database.open(address);
                StoreLease lease = address.lease()) {
            work.run(connection, lease.items());
        }
    }

    /** The same for work that changes the database or its archive. */
    void changing(boolean isNew, DatabaseWork work) throws ConnectionFailedException, SQLException {
        withDatabase(isNew, (connection, store) -> {
            require(!connection.isReadOnly(), "this command writes, and the connection is read-only");
            work.run(connection, store);
        });
    }

    DatabaseAddress address() {
        return database.address(Objects.requireNonNull(url));
    }

    ObjectStore openArchive() {
        return ObjectStores.at(Objects.requireNonNull(archive));
    }

    ArchivedDatabase archived(ObjectStore objects) {
        List<String> ids = ArchiveFiles.databases(objects);
        if (ids.isEmpty()) {
            throw StoreException.validation(objects.location()
                    + " holds no archive; by default that of a data directory is its folder archive");
        }
        if (id == null ? ids.size() > 1 : !ids.contains(id)) {
            throw wrongUsage("give --database with one of the archive's databases: "
                    + ids.stream().map(each -> withLatestTime(objects, each)).collect(Collectors.joining(", ")));
        }
        return new ArchivedDatabase(new ArchiveFiles(objects, id == null ? ids.get(0) : id));
    }

    /** The ids of one day do not show which database is the later one. */
    private static String withLatestTime(ObjectStore objects, String database) {
        try {
            return database
                    + new ArchivedDatabase(new ArchiveFiles(objects, database))
                            .all().stream()
                                    .map(ArchivedDatabase.Restorable::time)
                                    .max(Comparator.naturalOrder())
                                    .map(time -> " (up to " + time.truncatedTo(ChronoUnit.SECONDS) + ")")
                                    .orElse(" (no backups)");
        } catch (StoreException unreadable) {
            return database + " (unreadable)";
        }
    }

    void print(String line) {
        PrintWriter output = command.commandLine().getOut();
        output.println(Printable.line(line));
        output.flush();
    }
}
