package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Document;
import io.partita.engine.partitions.archive.StoredBackup;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.load.job.OwnTable;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What a database remembers of its archive: its id there, the histories and the backups. Safe for any number of threads and processes. */
final class BackupRecords {
    static final String TABLE = OwnTable.PREFIX + "backups";

    private static final String DATABASE = "database";
    private static final String HISTORIES = "history";
    private static final String BACKUPS = "backup";
    private static final String REVISION = "revision";

    final OwnTable table;
    private final BackupContext context;
    private final ObjectStore objects;
    private volatile @Nullable ArchiveFiles files;

    BackupRecords(BackupContext context) {
        this.context = context;
        this.table = new OwnTable(context.engine(), TABLE);
        this.objects = Objects.requireNonNullElseGet(context.options.objects(), () -> new TableObjects(context));
    }

    /** The files of this database. Databases that share an object store have different ids. */
    ArchiveFiles files() {
        ArchiveFiles known = files;
        while (known == null) {
            Item row = table.get(DATABASE, DATABASE);
            if (row == null) {
                String id = String.format(
                        Locale.ROOT,
                        "%s-%08x",
                        LocalDate.ofInstant(context.host().now(), ZoneOffset.UTC),
                        (int) context.host().random());
                table.put(DATABASE, DATABASE, new Document().with("id", id).encode(), Map.of(), OwnTable.ABSENT);
            } else {
                known = new ArchiveFiles(objects, OwnTable.decode(row, document -> document.text("id")));
                files = known;
            }
        }
        return known;
    }

    /**
     * The same for a writer. Files that are spread over two places would be of no use.
     *
     * @throws StoreException FOREIGN_DATA if the earlier files of this database are elsewhere
     */
    ArchiveFiles checkedFiles() {
        ArchiveFiles archive = files();
        if (archive.isMarked()) {
            return archive;
        }
        boolean hasFiles = histories().values().stream().anyMatch(history -> history.chain() != null)
                || backups().stream().anyMatch(stored -> stored.backup().state() == Backup.State.AVAILABLE);
        if (!hasFiles) {
            archive.mark();
        } else if (!archive.isMarked()) {
            throw new StoreException(
                    ErrorCode.FOREIGN_DATA,
                    "The archive " + objects.location() + " lacks the files of database " + archive.database()
                            + ". Name the same archive as before, at all nodes, or copy its files there. To start over, delete all backups and switch point-in-time recovery off");
        }
        return archive;
    }

    /** The histories by their ids, also those that have ended and are not deleted yet. */
    Map<String, History> histories() {
        Map<String, History> all = new TreeMap<>();
        table.all(HISTORIES).forEach(row -> all.put(OwnTable.id(row), OwnTable.decode(row, History::of)));
        return all;
    }

    @Nullable
    History history(String id) {
        Item row = table.get(HISTORIES, id);
        return row == null ? null : OwnTable.decode(row, History::of);
    }

    /** The history of a journal, which is begun if there is none. */
    History history(Journal journal) {
        return change(journal, history -> history);
    }

    /** Changes a history by compare-and-set, and returns what it has become. */
    History change(Journal journal, UnaryOperator<History> change) {
        String id = History.id(journal);
        while (true) {
            Item row = table.get(HISTORIES, id);
            History before = row == null ? History.begun(journal) : OwnTable.decode(row, History::of);
            History after = change.apply(before);
            long version = row == null ? 0 : OwnTable.number(row, REVISION);
            if ((row != null && after.equals(before))
                    || table.put(
                            HISTORIES,
                            id,
                            after.document().encode(),
                            Map.of(REVISION, version + 1),
                            row == null ? OwnTable.ABSENT : OwnTable.has(REVISION, version))) {
                return after;
            }
        }
    }

    void delete(History history) {
        table.delete(HISTORIES, history.id(), null);
    }

    /** All backups, oldest first, also those whose files are still to be deleted. */
    List<StoredBackup> backups() {
        return table.all(BACKUPS).stream()
                .map(row -> OwnTable.decode(row, StoredBackup::of))
                .toList();
    }

    /** The backups that have one label. */
    List<StoredBackup> backups(String label) {
        return table.page(BACKUPS, label + "/", "", Integer.MAX_VALUE).stream()
                .map(row -> OwnTable.decode(row, StoredBackup::of))
                .toList();
    }

    private static String id(StoredBackup stored) {
        return stored.backup().id().label() + "/" + stored.table();
    }

    void put(StoredBackup stored) {
        table.put(BACKUPS, id(stored), stored.document().encode(), Map.of(), null);
    }

    void delete(StoredBackup stored) {
        table.delete(BACKUPS, id(stored), null);
    }
}
