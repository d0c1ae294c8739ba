package io.partita.engine.partitions.routing.draft;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.IndexCatchUp;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/** Takes the steps of drafts. All their state is in the catalog and in {@link DraftRecords}, so any node can take the next one. Safe for any number of threads. */
public final class Drafts {
    /** One call folds at most so many runs of a replica set. */
    private static final int MOST_RUNS = 16;

    private static final DraftAnswer WAITING = new DraftAnswer(false, 0);

    public final CatalogSource catalog;
    public final CatalogChanges changes;
    public final Tables tables;
    public final DraftRecords records;
    private final ReplicaSets sets;
    private final InstantSource clock;
    private final boolean isAlone;

    public Drafts(
            CatalogSource withHidden, CatalogChanges changes, ReplicaSets sets, InstantSource clock, boolean isAlone) {
        this.catalog = withHidden;
        this.changes = changes;
        this.sets = sets;
        this.clock = clock;
        this.isAlone = isAlone;
        this.tables = new Tables(withHidden);
        this.records = new DraftRecords(tables, sets, changes, isAlone);
    }

    public static StoreException expired() {
        return CatalogRefusals.lostDraft("it was silent for too long, or the engine has restarted");
    }

    public DraftAnswer answer(DraftRequest request) {

        String draft = request.draft();
        return switch (request.step()) {
            case BEGIN, BEGIN_IN_PROCESS -> {
                records.begin(draft, request.step() == DraftRequest.Step.BEGIN || !isAlone, clock.instant());
                yield DraftAnswer.DONE;
            }
            case RENEW -> {
                if (!records.renew(draft)) {
                    throw expired();
                }
                yield DraftAnswer.DONE;
            }
            case FORK -> fork(Objects.requireNonNull(request.source()), Objects.requireNonNull(request.fork()));
            case MERGE -> merge(Objects.requireNonNull(request.source()), Objects.requireNonNull(request.fork()));
            case END -> {
                changes.abandon(draft);
                DraftAnswer answer = end(draft, true);
                yield answer.entries() > 0 && !hasRecords(draft) ? new DraftAnswer(true, answer.entries()) : answer;
            }
        };
    }

    /** A client expects to find its commit in a stream or history. Any other long folding is left to {@link DraftRecovery}. */
    private boolean hasRecords(String draft) {
        return catalog.catalog().forks().of(draft).stream()
                .anyMatch(table -> table.takesInCommit() && table.isRecorded());
    }

    private DraftAnswer fork(String source, String fork) {
        Catalog before = catalog.refreshed();
        Table table = before.table(source);
        if (before.table(fork) != null) {
            changes.awaitAdopted(before.table(fork));
        } else if (table != null && table.takesInCommit()) {
            return new DraftAnswer(false, end(table.draft(), true).entries());
        } else {
            try {
                changes.make(new CatalogCommand.ForkTable(source, fork));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.GUARDED) {
                    throw failure;
                }
                return WAITING;
            }
        }
        // An earlier attempt may have made the fork. This fails until all replica sets have it, and so refuse writes of
        // the source.
        tables.following(() -> catchUp(tables.table(fork)));
        drain(source);
        return DraftAnswer.DONE;
    }

    /** Returns when all that was written to a table is in its items and indexes. */
    public void drain(String name) {
        tables.following(() -> {
            Table table = tables.table(name);
            endTransactions(table);
            return catchUp(table);
        });
    }

    public void endTransactions(Table table) {
        table.sets().forEach(id -> sets.set(id).endTransactions(table.id()));
    }

    private Table catchUp(Table table) {
        new IndexCatchUp(tables, sets).catchUp(table);
        return table;
    }

    /** Returns when the last commit is folded into a table. */
    public void finishFolding(String name) {
        for (Table table = catalog.refreshed().table(name);
                table != null && table.takesInCommit();
                table = catalog.refreshed().table(name)) {
            CallLimit.current().check();
            DraftAnswer unused = end(table.draft(), true);
        }
    }

    /** Returns when a stream has all records of the last commit, unless the store cannot write. It also comes before a stream begins or ends. */
    public void completeStream(String name) {
        try {
            finishFolding(name);
        } catch (StoreException failure) {
            // Reads go on in a full or read-only store, and dropping the table may be the only way to make room.
            if (failure.code() != ErrorCode.STORAGE_FULL && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
        }
    }

    private DraftAnswer merge(String source, String fork) {
        if (catalog.refreshed().table(fork) != null
                && !tables.table(source).forkState().isFolding()) {
            drain(fork);
            changes.make(new CatalogCommand.MergeFork(source, fork));
        }
        DraftAnswer folded = fold(List.of(tables.table(source)));
        if (folded.isDone()) {
            changes.make(new CatalogCommand.EndMerge(source, fork));
        }
        return folded;
    }

    /**
     * Drops a draft, or publishes it if it is committed.
     *
     * @param folds whether it goes on with the work that readers and writers need not wait for
     */
    public DraftAnswer end(String draft, boolean folds) {
        DraftRecords.State state = records.find(draft);
        if (state != null && state.commitTime() != 0) {
            publish(draft, state.commitTime());
            DraftAnswer folded = folds
                    ? fold(catalog.refreshed().forks().of(draft).stream()
                            .filter(table -> !table.isFork())
                            .toList())
                    : WAITING;
            if (folded.isDone()) {
                changes.make(new CatalogCommand.EndDraft(draft));
                records.forget(draft);
            }
            return folded;
        } else if (state != null && !tryGiveUp(draft)) {
            return WAITING;
        } else if (!catalog.refreshed().forks().of(draft).isEmpty()) {
            changes.make(new CatalogCommand.EndDraft(draft));
        }
        return DraftAnswer.DONE;
    }

    private boolean tryGiveUp(String draft) {
        try {
            return records.giveUp(draft);
        } catch (StoreException failure) {
            // The verdict is prepared, and its coordinator or the recovery of transactions decides it.
            if (failure.code() != ErrorCode.TRANSACTION_CONFLICT) {
                throw failure;
            }
            return false;
        }
    }

    void publish(String draft, long commitTime) {
        if (!catalog.refreshed().forks().closed(draft).isEmpty()) {
            changes.make(new CatalogCommand.PublishForks(draft, commitTime));
        }
    }

    private DraftAnswer fold(List<Table> all) {
        long entries = 0;
        int runs = 0;
        for (Table table : all) {
            while (!table.forkState().layers().isEmpty()) {
                List<Result.Folded> steps = step(table);
                entries += steps.stream().mapToLong(Result.Folded::entries).sum();
                if (!steps.isEmpty() && steps.stream().allMatch(Result.Folded::isDone)) {
                    break;
                } else if (steps.isEmpty() || ++runs == MOST_RUNS) {
                    return new DraftAnswer(false, entries);
                }
            }
        }
        return new DraftAnswer(true, entries);
    }

    /** Has all replica sets of a table fold a run, if they have one. Returns nothing if one of them lacked this version of the table. */
    public List<Result.Folded> step(Table table) {
        List<Command> step = List.of(new UpkeepCommand.FoldLayers(table.id(), table.version(), !table.isRecorded()));
        List<Pending<Result>> proposals = table.allReplicaSetIds().stream()
                .map(id -> sets.set(id).propose(step).get(0))
                .toList();
        try {
            return proposals.stream()
                    .map(proposal -> (Result.Folded) proposal.get())
                    .toList();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.MOVED) {
                throw failure;
            }
            changes.awaitAdopted(table);
            return List.of();
        }
    }
}
