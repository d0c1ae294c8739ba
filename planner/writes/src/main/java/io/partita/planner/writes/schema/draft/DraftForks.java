package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.schema.change.TableHolds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes, merges and drops the forks of a draft, and keeps the draft alive in the engine. One thread at a time changes it; any thread may end it. */
final class DraftForks {
    /** A read asks each layer, so more than these are merged as far as no savepoint needs them. */
    private static final int USUAL_LAYERS = 4;

    private final ItemStore base;
    private final TableHolds holds;
    private final String id;
    private final List<Fork> all = new ArrayList<>();
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private volatile boolean isBegun;
    private @Nullable RuntimeException damage;
    private int numbers;

    DraftForks(ItemStore base, TableHolds holds) {
        this.base = base;
        this.holds = holds;
        this.id = ForkName.draftOf(holds.randomUuid());
    }

    /** Returns the id of the draft, which the engine knows from now on. */
    String begin() {
        if (isEnded.get() || damage != null) {
            throw lost(damage);
        } else if (!isBegun) {
            boolean isInProcess = base.capabilities().hasItemsInProcess();
            DraftAnswer unused = base.draft(new DraftRequest(isInProcess ? Step.BEGIN_IN_PROCESS : Step.BEGIN, id));
            isBegun = true;
            if (isEnded.get()) {
                unused = base.draft(new DraftRequest(Step.END, id));
                throw lost(null);
            }
            // A server that repeats the first step as a request gives a lease even to a draft of its own process.
            holds.renewAlso(this::renew);
        }
        return id;
    }

    private boolean renew() {
        try {
            return base.draft(new DraftRequest(Step.RENEW, id)).isDone();
        } catch (StoreException failure) {
            return failure.code() != ErrorCode.TRANSACTION_CONFLICT;
        }
    }

    private static QueryException lost(@Nullable RuntimeException cause) {
        String text =
                "the transaction has lost its changed tables, because it was silent for too long or the engine was interrupted; nothing was committed. Run the whole transaction again";
        return cause == null
                ? new QueryException(QueryErrorCode.TRANSACTION_CONFLICT, text)
                : QueryException.of(QueryErrorCode.TRANSACTION_CONFLICT, text, cause);
    }

    /** Makes a request that may name a fork. If that is gone, the failure says why. */
    <T> T ask(Supplier<T> request) {
        if (damage != null) {
            throw lost(damage);
        }
        try {
            return request.get();
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND && isBegun && !isEnded.get() && !renew()
                    ? lost(failure)
                    : failure;
        }
    }

    /** Does work that leaves the forks in doubt if it stops half-way. */
    private <T> T wholly(Supplier<T> work) {
        try {
            return CallLimit.none().apply(() -> ask(work));
        } catch (StoreException failure) {
            if (failure.code().fault() != ErrorCode.Fault.CALLER
                    || failure.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                damage = failure;
            }
            throw failure;
        }
    }

    private String nextName(String table) {
        return new ForkName(ForkName.tableOf(table), begin(), numbers++).text();
    }

    Fork create(TableDefinition definition) {
        String name = nextName(definition.name());
        Fork fork = new Fork(wholly(() -> base.createTable(definition.withName(name))), null);
        fork.schema = definition.schema();
        fork.isChanged = true;
        fork.isProbed = true;
        all.add(fork);
        return fork;
    }

    /** Forks a table that all clients see. It waits while the draft of a dead client still has that table. */
    Fork of(String table, Execution execution) {
        return make(table, null, execution);
    }

    /**
     * Forks a fork, which stays as it is.
     *
     * @param isSaved whether a savepoint can return to a fork
     */
    Fork of(Fork source, Predicate<Fork> isSaved, Execution execution) {
        Fork below = source.source;
        if (below != null && source.lineage().count() >= USUAL_LAYERS && !isSaved.test(below)) {
            merge(source, below);
        }
        Fork fork = make(source.name, source, execution);
        fork.schema = source.schema;
        return fork;
    }

    private Fork make(String table, @Nullable Fork source, Execution execution) {
        DraftRequest request = new DraftRequest(Step.FORK, id, table, nextName(table));
        Contention waiting = holds.waiting(execution);
        for (DraftAnswer answer = wholly(() -> base.draft(request));
                !answer.isDone();
                answer = wholly(() -> base.draft(request))) {
            execution.checkRunning();
            if (answer.entries() == 0 && !waiting.pause()) {
                throw new QueryException(
                        QueryErrorCode.LOCK_NOT_AVAILABLE,
                        "another client is changing table \"" + GuardOwners.namesake(ForkName.tableOf(table))
                                + "\"; try again when it has ended, or raise lockTimeout");
            }
        }
        Fork fork = new Fork(wholly(() -> base.describeTable(request.fork())), source);
        all.add(fork);
        return fork;
    }

    private void merge(Fork fork, Fork below) {
        DraftRequest request = new DraftRequest(Step.MERGE, id, below.name, fork.name);
        for (boolean isDone = false; !isDone; ) {
            isDone = wholly(() -> base.draft(request)).isDone();
        }
        fork.name = below.name;
        fork.source = below.source;
        fork.isChanged |= below.isChanged;
        all.remove(below);
        fork.description = wholly(() -> base.describeTable(fork.name));
    }

    /** Gives a fork a schema, and converts its rows if that is asked for. */
    void alter(Fork fork, TableSchema schema, @Nullable Conversion conversion) {
        fork.description = wholly(() -> base.updateTable(new TableUpdate.Alter(
                fork.name,
                fork.name,
                schema,
                null,
                fork.description.schemaStatus().version(),
                conversion)));
        fork.schema = schema;
    }

    /** Cuts an empty fork off from its source, so that its rows need no folding. The engine refuses that for a stream or a history. */
    void detachIfEmpty(Fork fork) {
        fork.isProbed = true;
        if (ask(() -> base.scan(new ScanRequest(
                                fork.name,
                                null,
                                0,
                                1,
                                ReadOptions.DEFAULT.withConsistent(true).withLimit(1))))
                        .count()
                == 0) {
            try {
                fork.description = wholly(() -> base.updateTable(new TableUpdate.Truncate(fork.name)));
            } catch (StoreException refusal) {
                if (refusal.code() != ErrorCode.VALIDATION && refusal.code() != ErrorCode.ACCESS_DENIED) {
                    throw refusal;
                }
            }
        }
    }

    /** The forks that exist now. */
    Set<Fork> all() {
        return Set.copyOf(all);
    }

    /** Drops all other forks than these, the newest first. */
    void retain(Set<Fork> kept) {
        for (int i = all.size() - 1; i >= 0 && !isEnded.get(); i--) {
            if (!kept.contains(all.get(i))) {
                String name = all.remove(i).name;
                ask(() -> {
                    base.deleteTable(name);
                    return name;
                });
            }
        }
    }

    /** Has the engine finish the draft if it is committed, or else drop it. After a failure, the engine does that by itself. */
    void end(Execution execution) {
        if (isEnded.compareAndSet(false, true) && isBegun) {
            DraftRequest request = new DraftRequest(Step.END, id);
            Contention waiting = holds.waiting(execution);
            long entries = 0;
            for (DraftAnswer answer = base.draft(request);
                    !answer.isDone() && (answer.entries() > 0 || waiting.pause());
                    answer = base.draft(request)) {
                entries += answer.entries();
                execution.report(new Execution.Progress("committing", entries, 0));
                execution.checkRunning();
            }
        }
    }
}
