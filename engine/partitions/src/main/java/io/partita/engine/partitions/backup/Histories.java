package io.partita.engine.partitions.backup;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Segment;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.SegmentWriter;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.journals.JournalPage;
import io.partita.engine.partitions.routing.snapshot.Cut;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Moves changes from the journals into the archive, and makes the bases that they continue. Any process may do so at any time: a history changes by
 * compare-and-set, and a journal is trimmed only up to what its history has. Safe for any number of threads.
 */
final class Histories {
    /** A trimming costs a range tombstone, so small journals keep their archived changes for this long. */
    private static final long TRIM_MICROS = TimeUnit.MINUTES.toMicros(1);

    private static final long TRIM_BYTES = 1 << 20;
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final int MOST_LOOKS = 3_000;

    private final BackupContext context;
    private final BackupRecords records;

    Histories(BackupContext context, BackupRecords records) {
        this.context = context;
        this.records = records;
    }

    /** What a replica set has of a journal. */
    record Held(int replicaSetId, JournalBacklog backlog) {}

    /** What all replica sets have, by journal. */
    Map<Journal, List<Held>> backlogs() {
        Map<Journal, List<Held>> all = new LinkedHashMap<>();
        for (int id : context.engine().replicaSetIds().get()) {
            for (JournalBacklog backlog : context.engine().sets().set(id).journals()) {
                all.computeIfAbsent(backlog.journal(), any -> new ArrayList<>()).add(new Held(id, backlog));
            }
        }
        return all;
    }

    /** A time up to which all changes of some tables are in the journals, and no further ones will be. */
    long close(List<Table> tables) {
        Cut cut = context.cut(tables);
        context.store().release(cut.snapshot());
        for (int looks = 1; isFolding(tables, cut.time()); looks++) {
            if (looks == MOST_LOOKS) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "The history is still taking in the rows of a large commit; try again");
            }
            context.pause(LOOK);
        }
        return cut.time();
    }

    /** The rows of a draft enter the journal after its commit, with the time of that commit. */
    private boolean isFolding(List<Table> tables, long time) {
        Catalog catalog = context.catalog();
        return tables.stream()
                .map(table -> catalog.table(table.id()))
                .anyMatch(table -> table != null
                        && table.forkState().isFolding()
                        && table.forkState().commitTime() <= time);
    }

    /** @throws StoreException RECOVERY_OFF */
    static Journal journal(Table table) {
        Journal journal = table.journal();
        if (journal == null) {
            throw new StoreException(
                    ErrorCode.RECOVERY_OFF, "Point in time recovery is not enabled for table '" + table.name() + "'");
        }
        return journal;
    }

    /** Makes a base of a table. */
    History copy(Table table) {
        ArchiveFiles archive = records.checkedFiles();
        History history = records.history(journal(table));
        if (history.chain() == null) {
            // A replica set that has not heard of the journal yet would leave out its writes after the cut.
            context.engine().changes().awaitAdopted(table);
        }
        Cut cut = context.cut(List.of(table));
        try {
            // The table may have been altered while it waited for its turn.
            Table current = context.catalog().table(table.id());
            if (current == null || !history.journal().equals(current.journal())) {
                return history;
            } else if (current.forkState().commitTime() > cut.time()) {
                // The cut has the rows from before that commit, and they need the former schema.
                return copy(current);
            }
            SegmentWriter writer = SegmentWriter.ofBase(
                    archive, history.folder(), cut.time(), context.host().random());
            Segment base = TableScan.copy(context, current, cut, writer, archive, () -> {});
            return records.change(history.journal(), now -> now.with(base, current));
        } finally {
            context.store().release(cut.snapshot());
        }
    }

    /** Archives the changes of a table if its history lacks the last commit of a draft. */
    void catchUpWithDraft(Table table) {
        if (table.forkState().commitTime() > records.history(journal(table)).complete()) {
            History unused = catchUp(table);
        }
    }

    /** Archives all acknowledged changes of a table, unless it waits for a base and is too large to be copied at once. */
    History catchUp(Table table) {
        History history = records.history(journal(table));
        if (history.needsBase()) {
            return context.bytes(table) <= BackupContext.SMALL_BYTES ? copy(table) : history;
        }
        ArchiveFiles archive = records.checkedFiles();
        long wanted = close(List.of(table));
        long time = wanted;
        Table described = table;
        while (!history.needsBase() && history.complete() < wanted) {
            // The history may have a newer definition than the caller, and a segment must not bring back an older one.
            Table current = context.engine().catalog().catalog().table(table.id());
            if (current != null && History.description(current) != History.description(described)) {
                described = current;
                time = close(List.of(current));
            }
            history = archive(archive, described, history, time, backlogs().getOrDefault(history.journal(), List.of()));
        }
        return history;
    }

    /**
     * Archives the changes up to a closed time, unless another process comes first.
     *
     * @param history as it was before the backlogs were listed
     */
    History archive(ArchiveFiles archive, Table table, History history, long time, List<Held> backlogs) {
        Table current = context.engine().catalog().catalog().table(table.id());
        long published = current == null ? 0 : current.forkState().commitTime();
        if (current == null
                || published > time
                || (published <= history.archived()
                        && published == table.forkState().commitTime())) {
            return append(archive, table, history, time, backlogs);
        }
        // A restore takes its schema from the last segment that has ended. So one ends with the commit of each draft.
        History next = append(archive, current, history, published, backlogs);
        return next.archived() > published && next.archived() != history.archived()
                ? next
                : append(archive, current, next, time, backlogs);
    }

    private History append(ArchiveFiles archive, Table table, History history, long time, List<Held> backlogs) {
        SegmentChain chain = history.chain();
        if (chain == null || history.needsBase() || time <= history.archived()) {
            return history;
        }
        SegmentWriter writer = SegmentWriter.ofLog(
                archive, history.folder(), time, context.host().random());
        Segment log;
        try {
            backlogs.forEach(held ->
                    drain(held.replicaSetId(), history.journal().between(history.archived() + 1, time), writer));
            log = writer.endLog(BackupContext.source(table, 0), chain, history.archived());
        } catch (RuntimeException failure) {
            context.attempt("deleting an incomplete segment", writer::discard);
            throw failure;
        }
        if (writer.count() == 0 && history.description() == History.description(table)) {
            return records.change(history.journal(), now -> now.continues(history) ? now.unchangedUpTo(time) : now);
        }
        History current = records.history(history.journal());
        if (!current.continues(history)) {
            // The other process may have trimmed what this one had yet to read.
            writer.discard();
            return current;
        }
        log.write(archive);
        return records.change(history.journal(), now -> now.continues(history) ? now.withLog(log, table) : now);
    }

    private void drain(int replicaSetId, KeyRange changes, SegmentWriter writer) {
        for (KeyRange rest = changes; ; ) {
            context.checkOpen();
            JournalPage page = context.engine().sets().set(replicaSetId).readJournal(rest);
            for (int i = 0; i < page.keys().size(); i++) {
                byte[] key = page.keys().get(i);
                writer.add(
                        Journal.itemKeyOf(key),
                        Journal.timeOf(key),
                        page.items().get(i));
            }
            if (!page.hasMore()) {
                return;
            }
            rest = rest.behind(page.keys().get(page.keys().size() - 1), false);
        }
    }

    /** Removes archived changes from the replica sets, where that is worth a command. */
    void trim(History history, List<Held> backlogs) {
        for (Held held : backlogs) {
            long oldest = held.backlog().oldest();
            if (oldest <= history.archived()
                    && (held.backlog().bytes() > TRIM_BYTES || oldest < context.micros() - TRIM_MICROS)) {
                trim(held, history.archived());
            }
        }
    }

    void trim(Held held, long time) {
        Command trim = new UpkeepCommand.TrimJournal(held.backlog().journal(), time);
        Result unused = context.engine()
                .sets()
                .set(held.replicaSetId())
                .propose(List.of(trim))
                .get(0)
                .get();
    }
}
