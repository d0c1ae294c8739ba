package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Inventory;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.keyspace.Journal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The rounds in which the leading process archives all tables. One cut serves them all, so their histories agree at its time. */
final class Archiver {
    private static final System.Logger LOG = System.getLogger(Archiver.class.getName());

    private final BackupContext context;
    private final BackupRecords records;
    private final Histories histories;
    private final AtomicBoolean isCopying = new AtomicBoolean();
    private final AtomicLong gaps = new AtomicLong();
    private volatile List<Inventory.Entry> listed = List.of();
    private volatile long backlogBytes;

    /** When the first of the rounds began that have failed since the last success, or null. */
    private volatile @Nullable Long failingSince;

    /** The same for the copying of bases. */
    private volatile @Nullable Long copyFailingSince;

    Archiver(BackupContext context, BackupRecords records, Histories histories) {
        this.context = context;
        this.records = records;
        this.histories = histories;
    }

    /** Does a round if this process leads and has something to archive. */
    void roundIfNeeded() {
        if (!context.host().leads()
                || withHistory(context.engine().catalog().catalog()).isEmpty()) {
            failingSince = null;
            copyFailingSince = null;
            backlogBytes = 0;
            return;
        }
        long began = context.host().nanoTime();
        try {
            round();
            failingSince = copyFailingSince;
        } catch (RuntimeException failure) {
            failingSince = Objects.requireNonNullElse(failingSince, began);
            throw failure;
        } finally {
            if (failingSince != null) {
                context.attempt("limiting the backlog of the archive", this::limitBacklog);
            }
        }
    }

    private static List<Table> withHistory(Catalog catalog) {
        return catalog.tables().stream()
                .filter(table -> table.journal() != null)
                .toList();
    }

    /** Archives what has changed, and writes an inventory if that would differ from the last one. */
    void round() {
        followWithDefinitions();
        ArchiveFiles archive = records.checkedFiles();
        Map<String, History> known = records.histories();
        Catalog catalog;
        List<Table> tables;
        long time;
        // An inventory must not give the rows of a commit the names that their tables had before it.
        do {
            catalog = context.catalog().visible();
            tables = withHistory(catalog);
            time = histories.close(tables);
        } while (!tables.stream().allMatch(this::hasItsName));
        Map<Journal, List<Histories.Held>> backlogs = tables.isEmpty() ? Map.of() : histories.backlogs();
        backlogBytes = bytes(backlogs);
        Map<Integer, SegmentChain> chains = new HashMap<>();
        List<Table> due = new ArrayList<>();
        for (Table table : tables) {
            Journal journal = Histories.journal(table);
            List<Histories.Held> held = backlogs.getOrDefault(journal, List.of());
            History history = histories.archive(
                    archive, table, known.getOrDefault(History.id(journal), History.begun(journal)), time, held);
            if (history.complete() < time) {
                history = histories.catchUp(table);
            }
            histories.trim(history, held);
            if (history.wantsBase()) {
                due.add(history.needsBase() ? 0 : due.size(), table);
            }
            if (history.reaches(time)) {
                chains.put(table.id(), history.chain());
            }
        }
        copyInBackground(due);
        List<Inventory.Entry> entries = catalog.tables().stream()
                .filter(table -> !SystemTable.isPassing(table.name()))
                .map(table -> new Inventory.Entry(table.name(), table.id(), table.created(), chains.get(table.id())))
                .toList();
        if (!entries.equals(listed) || tables.isEmpty()) {
            new Inventory(time, entries).write(archive, context.host().random());
            listed = entries;
        }
    }

    private boolean hasItsName(Table table) {
        Table now = context.engine().catalog().catalog().table(table.id());
        return now != null && now.name().equals(table.name());
    }

    /** Does a round that writes an inventory also if this process has written the same before, unless the archive is not that of the database. */
    void relist() {
        if (records.files().isMarked()) {
            listed = List.of();
            round();
        }
    }

    /** Gives the views and sequences as long a history as any table has. */
    void followWithDefinitions() {
        Catalog catalog = context.catalog();
        int days = longestPeriod(catalog);
        for (Table table : catalog.visible().tables()) {
            String name = table.name();
            if (SystemTable.holdsDefinitions(name) && table.recovery().days() < days) {
                context.engine()
                        .changes()
                        .make(new CatalogCommand.KeepHistory(
                                name, days, context.host().now().toEpochMilli()));
                History unused = histories.catchUp(context.table(name));
            }
        }
    }

    static int longestPeriod(Catalog catalog) {
        return catalog.tables().stream()
                .filter(table -> !SystemTable.holdsDefinitions(table.name()))
                .mapToInt(table -> table.recovery().days())
                .max()
                .orElse(0);
    }

    /** Bases are made one after the other, beside the rounds. */
    private void copyInBackground(List<Table> tables) {
        if (tables.isEmpty()) {
            copyFailingSince = null;
        } else if (isCopying.compareAndSet(false, true)) {
            context.inBackground("bases", () -> {
                try {
                    copy(tables);
                } finally {
                    isCopying.set(false);
                }
            });
        }
    }

    private void copy(List<Table> tables) {
        Long since = Objects.requireNonNullElse(copyFailingSince, context.host().nanoTime());
        boolean hasFailed = false;
        for (Table table : tables) {
            try {
                History unused = histories.copy(table);
            } catch (RuntimeException failure) {
                hasFailed = true;
                context.threads().report("copying table " + table.name() + " into the archive", failure);
            }
        }
        copyFailingSince = hasFailed ? since : null;
    }

    private static long bytes(Map<Journal, List<Histories.Held>> backlogs) {
        return backlogs.values().stream().mapToLong(Archiver::bytes).sum();
    }

    private static long bytes(List<Histories.Held> backlog) {
        return backlog.stream().mapToLong(held -> held.backlog().bytes()).sum();
    }

    /** Gives up the largest journals until the others are within the limit. Writes go on, and those histories have a gap. */
    private void limitBacklog() {
        Map<Journal, List<Histories.Held>> backlogs = histories.backlogs();
        long bytes = bytes(backlogs);
        List<Table> largestFirst = withHistory(context.catalog()).stream()
                .filter(table -> backlogs.containsKey(table.journal()))
                .sorted(Comparator.comparingLong(table -> -bytes(backlogs.getOrDefault(table.journal(), List.of()))))
                .toList();
        for (int i = 0; i < largestFirst.size() && bytes > context.options.maxBacklogBytes(); i++) {
            Table table = largestFirst.get(i);
            List<Histories.Held> backlog = backlogs.getOrDefault(table.journal(), List.of());
            long time = histories.close(List.of(table));
            History history = records.change(Histories.journal(table), now -> now.withGapUpTo(time));
            backlog.forEach(held -> histories.trim(held, time));
            bytes -= bytes(backlog);
            gaps.incrementAndGet();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The backlog of the archive has passed its limit. Table {0} cannot be restored to times after {1} until the archive is back",
                    table.name(),
                    TimedNames.instant(history.complete()));
        }
        backlogBytes = bytes;
    }

    Archive.Figures figures() {
        Long since = failingSince;
        return new Archive.Figures(
                backlogBytes,
                Duration.ofNanos(since == null ? 0 : Math.max(1, context.host().nanoTime() - since)),
                gaps.get());
    }
}
