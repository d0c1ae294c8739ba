package io.partita.engine.partitions.transaction;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AskDecision;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.List;

/** Sends single steps of transactions, and asks the ledger in the metadata set. Safe for any number of threads. */
public final class LedgerClient {
    private final ReplicaSets sets;

    public LedgerClient(ReplicaSets sets) {
        this.sets = sets;
    }

    boolean isCommitted(TransactionId id) {
        return decided(new AskDecision(id));
    }

    /** Cancels a transaction unless it is committed, which is the answer. */
    public boolean cancel(TransactionId id) {
        return decided(DecideTransaction.cancel(id));
    }

    private boolean decided(TransactionCommand command) {
        if (apply(command) instanceof Result.Decided decided) {
            return decided.committed();
        }
        throw new StoreException(ErrorCode.INTERNAL, "The ledger answered something else than a decision");
    }

    public Result apply(TransactionCommand command) {
        return apply(ClusterState.METADATA_SET_ID, command);
    }

    public Result apply(int replicaSetId, TransactionCommand command) {
        return propose(replicaSetId, command).get();
    }

    Pending<Result> propose(int replicaSetId, TransactionCommand command) {
        return sets.set(replicaSetId).propose(List.of(command)).get(0);
    }

    /** Applies the first command of a transaction. Whatever comes of a failed one, no item is written. */
    Result open(int replicaSetId, TransactionCommand command) {
        try {
            return apply(replicaSetId, command);
        } catch (StoreException e) {
            throw nothingDone(e);
        }
    }

    /** Proposes a command whose loss does no harm, and does not wait. */
    void send(int replicaSetId, TransactionCommand command) {
        propose(replicaSetId, command);
    }

    /** Without a decision to commit a transaction has not happened, whatever came of its preparation. */
    static StoreException nothingDone(StoreException failure) {
        return failure.code().outcome() == ErrorCode.Outcome.UNKNOWN
                ? new StoreException(
                        ErrorCode.UNAVAILABLE, "The transaction was cancelled: " + failure.getMessage(), failure)
                : failure;
    }

    static StoreException tookTooLong() {
        return new StoreException(
                ErrorCode.UNAVAILABLE, "The transaction was cancelled because its preparation took too long");
    }
}
