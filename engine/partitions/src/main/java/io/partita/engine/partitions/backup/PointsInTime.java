package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Replay;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.keyspace.Journal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Switches point-in-time recovery, and says which times the history of a table has. Safe for any number of threads. */
final class PointsInTime {
    private final BackupContext context;
    private final BackupRecords records;
    private final Histories histories;
    private final Archiver archiver;
    private final Housekeeping housekeeping;

    PointsInTime(
            BackupContext context,
            BackupRecords records,
            Histories histories,
            Archiver archiver,
            Housekeeping housekeeping) {
        this.context = context;
        this.records = records;
        this.histories = histories;
        this.archiver = archiver;
        this.housekeeping = housekeeping;
    }

    void keep(String name, int days) {
        if (days < 0 || days > RecoveryWindow.MOST_DAYS) {
            throw StoreException.validation(
                    "A history is kept for 1 to " + RecoveryWindow.MOST_DAYS + " days, not " + days);
        } else if (context.table(name).recovery().days() == days) {
            return;
        } else if (days > 0) {
            ArchiveFiles unused = records.checkedFiles();
        } else if (SystemTable.holdsDefinitions(name) && Archiver.longestPeriod(context.catalog()) > 0) {
            throw StoreException.validation(
                    "Table " + name + " has point-in-time recovery as long as another table has it");
        }
        change(name, days);
        if (days > 0) {
            context.attempt("copying table " + name + " into the archive", () -> {
                History unused = histories.catchUp(context.table(name));
                archiver.followWithDefinitions();
            });
            return;
        }
        Catalog catalog = context.catalog();
        if (Archiver.longestPeriod(catalog) == 0) {
            catalog.visible().tables().stream()
                    .filter(table -> SystemTable.holdsDefinitions(table.name()) && table.journal() != null)
                    .forEach(table -> change(table.name(), 0));
        }
        // The process may end while the files are being deleted.
        context.attempt("writing an inventory", archiver::relist);
        context.inBackground("housekeeping", housekeeping::run);
    }

    private void change(String table, int days) {
        context.engine()
                .changes()
                .make(new CatalogCommand.KeepHistory(
                        table, days, context.host().now().toEpochMilli()));
    }

    @Nullable
    RecoveryWindow window(String name) {
        Table table = context.table(name);
        Journal journal = table.journal();
        if (journal == null) {
            return null;
        }
        RecoveryWindow exact =
                window(table, Objects.requireNonNullElse(records.history(History.id(journal)), History.begun(journal)));
        Instant earliest = shownEarliest(exact);
        return new RecoveryWindow(
                exact.days(), earliest, later(earliest, exact.latest().truncatedTo(ChronoUnit.MILLIS)));
    }

    private RecoveryWindow window(Table table, History history) {
        int days = table.recovery().days();
        if (history.chain() == null) {
            Instant since = Instant.ofEpochMilli(history.journal().sinceMillis());
            return new RecoveryWindow(days, since, since);
        }
        Instant latest = TimedNames.instant(history.complete());
        Instant cutOff = context.host().now().minus(Duration.ofDays(days));
        return new RecoveryWindow(
                days, later(TimedNames.instant(history.earliest()), cutOff.isAfter(latest) ? latest : cutOff), latest);
    }

    /** The protocol has milliseconds, and callers send this time back. */
    private static Instant shownEarliest(RecoveryWindow exact) {
        return exact.earliest().plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** See {@link Archive#moment}. What is not in the archive yet is archived first. */
    Archive.Moment moment(Table table, @Nullable Instant wanted) {
        History history = records.history(Histories.journal(table));
        if (wanted == null || TimedNames.micros(wanted) > history.complete()) {
            history = histories.catchUp(table);
        }
        if (history.chain() == null) {
            throw new StoreException(
                    ErrorCode.OUTSIDE_WINDOW,
                    "Table " + table.name()
                            + " is still being copied into the archive; its history begins with that copy");
        }
        RecoveryWindow window = window(table, history);
        Instant time = wanted == null ? window.latest() : wanted.truncatedTo(ChronoUnit.MICROS);
        if (time.equals(window.earliest().truncatedTo(ChronoUnit.SECONDS))) {
            // Some clients cut off the fraction when they send the earliest time back.
            Instant shown = shownEarliest(window);
            Instant latest = shown.isAfter(window.latest())
                    ? window(table, histories.catchUp(table)).latest()
                    : window.latest();
            time = shown.isAfter(latest) ? latest : shown;
        } else if (time.isBefore(window.earliest()) || time.isAfter(window.latest())) {
            throw new StoreException(
                    ErrorCode.OUTSIDE_WINDOW,
                    "RestoreDateTime '" + time + "' must be within EarliestRestorableDateTime '" + window.earliest()
                            + "' and LatestRestorableDateTime '" + window.latest() + "'");
        }
        return new Archive.Moment(history.id(), time, replay(history.id(), time).bytes());
    }

    SegmentChain chain(String id) {
        History history = records.history(id);
        if (history == null || history.chain() == null) {
            throw new StoreException(ErrorCode.RECOVERY_OFF, "Point in time recovery was switched off for the table");
        }
        return history.chain();
    }

    Replay replay(String history, Instant time) {
        return chain(history).replay(records.files(), TimedNames.micros(time));
    }
}
