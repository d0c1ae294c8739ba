package io.partita.planner.writes.transaction.commit;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.item.MergedWrite;
import io.partita.planner.writes.transaction.item.TrackedItem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one request that a transaction comes down to. A token makes it happen once however often it is sent, for 10 minutes after it
 * was done; a store without transactions does not know tokens, and gets it once.
 */
public final class Commit {
    private final TransactWriteRequest request;
    private final CommitFailures failures;
    /** Whether sending it again cannot do it again. */
    private final boolean isRepeatable;
    /** What is sent instead of the request if nothing is to be written. */
    private final @Nullable ReadValidation validation;

    private final @Nullable TransactionLocks locks;
    private final @Nullable Runnable release;
    private final boolean hasRequirements;
    private @Nullable Supplier<Commit> lesser;
    private final Set<String> tables = new LinkedHashSet<>();

    /**
     * @param locks their owner, or null if no statement has asked for one
     * @param release frees the snapshot and the file of the transaction, or null
     */
    public Commit(
            List<TrackedItem> items,
            UsedTables used,
            @Nullable TransactionLocks locks,
            @Nullable Runnable release,
            @Nullable RangeReads reads,
            @Nullable String token,
            Capabilities capabilities) {

        boolean isRequired = false;
        boolean isUnchanged = true;
        for (TrackedItem item : items) {
            tables.add(item.id().table());
            isRequired |= item.required() != null;
            isUnchanged = isUnchanged && item.isUnchanged();
        }
        tables.forEach(used::requireUnchanged);
        List<KeySchema> schemas = new ArrayList<>(items.size());
        List<WriteRequest> writes = new ArrayList<>(items.size());
        for (TrackedItem item : items) {
            TableDefinition table = used.used(item.id().table());
            schemas.add(table.key());
            writes.add(MergedWrite.of(table, item));
        }
        if (locks != null) {
            writes.addAll(locks.items().endInCommit());
        }

        this.request = new TransactWriteRequest(writes, token == null ? null : new RequestToken(token), reads);
        this.release = release;
        this.failures = new CommitFailures(items, schemas);
        this.isRepeatable = capabilities.transactions();
        this.locks = locks;
        this.hasRequirements = isRequired;
        boolean onlyReads = isUnchanged && (locks == null || locks.recordedCount() == 0);
        this.validation = onlyReads && ReadValidation.fits(items) ? new ReadValidation(items) : null;
    }

    /** Names a commit with fewer checks, for a user who may not send these. */
    public Commit ifDenied(@Nullable Supplier<Commit> other) {
        lesser = other;
        return this;
    }

    public TransactWriteRequest request() {
        return request;
    }

    public String token() {
        return Objects.requireNonNull(request.token(), "the commit has no token")
                .text();
    }

    /**
     * Sends it, ends the locks of the transaction, and returns the capacity of the writes.
     *
     * @param pause waits before another attempt; false if there is to be none
     * @throws QueryException OUTCOME_UNKNOWN if it may have happened; after everything else it has not: TRANSACTION_CONFLICT if the
     *     transaction may succeed when it is run again, DUPLICATE_KEY, or what keeps the store from doing it
     */
    public Consumed send(ItemStore store, BooleanSupplier pause) {
        return send(store, isRepeatable ? request : null, pause);
    }

    /** The same for a caller that does not {@link #resolve} it, so that a single write needs no transaction. It resolves any other commit itself. */
    public Consumed sendCheaply(ItemStore store, BooleanSupplier pause) {
        boolean isOneWrite = request.writes().size() == 1 && !(request.writes().get(0) instanceof WriteRequest.Check);
        if (isOneWrite) {
            return send(store, null, pause);
        }
        try {
            return send(store, request, pause);
        } catch (QueryException failure) {
            // Most often the answer was lost, and not the request: then the store knows the token.
            if (failure.code() == QueryErrorCode.OUTCOME_UNKNOWN && resolve(store) == Resolution.COMMITTED) {
                return Consumed.NOTHING;
            }
            throw failure;
        }
    }

    /** Two commits that require the same parent may lock it in turn, as does the holder of its row lock. The one that finds it locked has written nothing, and comes again. */
    private Consumed commit(ItemStore store, TransactWriteRequest sent, BooleanSupplier pause) {
        while (true) {
            try {
                return store.commit(sent);
            } catch (StoreException failure) {
                if ((!hasRequirements && locks == null)
                        || !CommitFailures.isOnlyLocked(failure)
                        || !pause.getAsBoolean()) {
                    throw failure;
                }
            }
        }
    }

    /** @param transaction null to send the only write by itself */
    private Consumed send(ItemStore store, @Nullable TransactWriteRequest transaction, BooleanSupplier pause) {
        try {
            if (validation != null) {
                validation.validate(store);
                return Consumed.NOTHING;
            }
            Consumed consumed = transaction != null
                    ? commit(store, transaction, pause)
                    : store.write(request.writes().get(0)).consumed();
            if (locks != null) {
                locks.items().committed();
            }
            return consumed;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED && lesser != null) {
                return lesser.get().send(store, pause);
            }
            // Reads leave nothing unknown.
            boolean isReadFailure = validation != null && failure.reasons().isEmpty();
            throw isReadFailure ? QueryException.of(failure) : explain(failure);
        } finally {
            if (locks != null) {
                locks.close();
            }
            if (release != null) {
                release.run();
            }
        }
    }

    /**
     * Commits it together with a draft. The locks and the snapshot stay until the transaction is discarded.
     *
     * @param withDraft adds the draft's part to the request; further writes come last. It returns null if nothing is to be sent
     * @throws QueryException as {@link #send}
     */
    public void decide(
            ItemStore store,
            Function<TransactWriteRequest, @Nullable TransactWriteRequest> withDraft,
            BooleanSupplier pause) {
        try {
            TransactWriteRequest whole = withDraft.apply(request);
            if (whole != null) {
                commit(store, whole, pause);
            }
            if (locks != null) {
                locks.items().committed();
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED && lesser != null) {
                lesser.get().decide(store, withDraft, pause);
            } else if (failure.reasons().stream()
                    .skip(request.writes().size())
                    .anyMatch(reason -> reason.failure() != null)) {
                throw QueryException.of(
                        QueryErrorCode.TRANSACTION_CONFLICT,
                        "another client has changed a view, a type or a sequence of the transaction, or has taken its locks"
                                + CommitFailures.AGAIN,
                        failure);
            } else {
                throw tables.isEmpty()
                                && failure.reasons().isEmpty()
                                && request.reads() == null
                                && !CommitFailures.isUnknown(failure)
                        ? QueryException.of(failure)
                        : explain(failure);
            }
        }
    }

    private QueryException explain(StoreException failure) {
        return isOfRanges(request, failure)
                ? QueryException.of(
                        QueryErrorCode.TRANSACTION_CONFLICT, failure.getMessage() + CommitFailures.AGAIN, failure)
                : failures.of(failure);
    }

    /** Whether the store has refused it for its ranges. It checks them only after it has found the token unused. */
    private static boolean isOfRanges(TransactWriteRequest request, StoreException failure) {
        return request.reads() != null
                && (failure.code() == ErrorCode.TRANSACTION_CONFLICT || failure.code() == ErrorCode.SNAPSHOT_GONE);
    }

    /**
     * Finds out what became of it by sending it again, which may do it only now. To be asked in the 10 minutes after it was sent first.
     * A copy that is still on its way in the network may be done after the answer NOT_COMMITTED.
     */
    public Resolution resolve(ItemStore store) {
        if (!isRepeatable || request.token() == null) {
            return Resolution.UNKNOWN;
        }
        try {
            store.commit(request);
            return Resolution.COMMITTED;
        } catch (StoreException failure) {
            return CommitFailures.isProof(failure) || isOfRanges(request, failure)
                    ? Resolution.NOT_COMMITTED
                    : Resolution.UNKNOWN;
        }
    }

    /** The tables that it writes or checks. */
    public Stream<String> tables() {
        return tables.stream();
    }
}
