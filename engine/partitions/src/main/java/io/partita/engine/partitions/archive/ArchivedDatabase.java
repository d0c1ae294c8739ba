package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an archive has of a database that may be lost. */
public record ArchivedDatabase(ArchiveFiles archive) {
    /**
     * A table that can be restored.
     *
     * @param backup its source, or null for its history
     */
    public record Restorable(
            String name, Replay items, @Nullable Backup backup) {
        public Instant time() {
            return TimedNames.instant(items.time());
        }

        public SourceTable table() {
            return items.table();
        }
    }

    /**
     * The tables of a database.
     *
     * @param missing the names of those that have neither a history nor a backup
     */
    public record Contents(List<Restorable> tables, List<String> missing) {
        /** Release 0.3.0 has listed the guards and locks of a prefix too. */
        public Contents {
            tables = tables.stream()
                    .filter(table -> !SystemTable.isPassing(table.name()))
                    .toList();
            missing = missing.stream()
                    .filter(table -> !SystemTable.isPassing(table))
                    .toList();
        }
    }

    private List<StoredBackup> backups() {
        return StoredBackup.in(archive, "");
    }

    /**
     * The tables of the newest inventory up to a time. Those with a history are as at its time; the others are as in their newest backups.
     *
     * @throws StoreException OUTSIDE_WINDOW if the archive has nothing so old; CORRUPTION
     */
    public Contents at(Instant time) {
        Inventory inventory = Inventory.at(archive, TimedNames.micros(time));
        if (inventory == null) {
            throw new StoreException(
                    ErrorCode.OUTSIDE_WINDOW,
                    "The archive has no state of database " + archive.database()
                            + (time.equals(Instant.MAX) ? "" : " up to " + time));
        }
        List<StoredBackup> backups = backups().stream()
                .filter(stored -> !stored.backup().created().isAfter(time))
                .toList();
        List<Restorable> tables = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        // What the newest inventory names has to be there. An older one may name a history that was deleted since.
        boolean isNewest = inventory.equals(Inventory.at(archive, Long.MAX_VALUE));
        for (Inventory.Entry table : inventory.tables()) {
            if (table.chain() != null && (isNewest || table.chain().beginsBy(archive, inventory.time()))) {
                tables.add(new Restorable(table.name(), table.chain().replay(archive, inventory.time()), null));
            } else {
                backups.stream()
                        .filter(stored -> isOf(stored, table))
                        .flatMap(stored -> withAllRows(stored, table, backups))
                        .reduce((older, newer) -> newer)
                        .ifPresentOrElse(
                                stored -> tables.add(restorable(table.name(), stored)),
                                () -> missing.add(table.name()));
            }
        }
        return new Contents(tables, missing);
    }

    /** Renaming changes the name, and truncation changes the id. */
    private static boolean isOf(StoredBackup stored, Inventory.Entry table) {
        return stored.source().created().equals(table.created())
                && (stored.table() == table.id() || stored.backup().id().table().equals(table.name()));
    }

    /** A table that was still the successor in a change of a key may have lacked rows. The same backup has them in the table that it replaced. */
    private static Stream<StoredBackup> withAllRows(
            StoredBackup stored, Inventory.Entry table, List<StoredBackup> backups) {
        BackupId id = stored.backup().id();
        if (!id.table().contains(SystemTable.NEXT) || table.name().equals(id.table())) {
            return Stream.of(stored);
        }
        List<BackupId> replaced = Stream.of("", SystemTable.FORMER)
                .map(prefix -> new BackupId(id.table().replace(SystemTable.NEXT, prefix), id.label()))
                .toList();
        return backups.stream().filter(other -> replaced.contains(other.backup().id()));
    }

    private Restorable restorable(String name, StoredBackup stored) {
        return new Restorable(name, stored.replay(archive), stored.backup());
    }

    /**
     * The tables of the newest backup with a name or label. A backup of the whole database has several.
     *
     * @throws StoreException BACKUP_NOT_FOUND; CORRUPTION
     */
    public Contents inBackup(String name) {
        List<StoredBackup> all = backups();
        Backup newest = all.stream()
                .map(StoredBackup::backup)
                .filter(backup ->
                        backup.name().equals(name) || backup.id().label().equals(name))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new StoreException(ErrorCode.BACKUP_NOT_FOUND, "The archive has no backup " + name));
        List<StoredBackup> parts = all.stream()
                .filter(stored ->
                        stored.backup().id().label().equals(newest.id().label()))
                .toList();
        List<String> present =
                parts.stream().map(stored -> stored.backup().id().table()).toList();
        return new Contents(
                parts.stream()
                        .map(stored -> restorable(stored.backup().id().table(), stored))
                        .toList(),
                parts.get(0).together(archive).stream()
                        .filter(table -> !present.contains(table))
                        .toList());
    }

    /** Checks all files of a table, and returns how many there are. */
    public long check(Restorable table) {
        List<Segment> log = table.items().log();
        return ChainCheck.of(
                archive,
                new SegmentChain(
                        table.items().base().name(),
                        log.isEmpty() ? null : log.get(log.size() - 1).name()),
                () -> {});
    }

    /** The newest state of each table with a history, and all backups. */
    public List<Restorable> all() {
        Stream<Restorable> histories = Inventory.at(archive, Long.MAX_VALUE) == null
                ? Stream.empty()
                : at(Instant.MAX).tables().stream().filter(table -> table.backup() == null);
        return Stream.concat(
                        histories,
                        backups().stream()
                                .map(stored -> restorable(stored.backup().id().table(), stored)))
                .toList();
    }
}
