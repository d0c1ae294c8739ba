package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.partition.items.Share;

/**
 * Finds out what became of the transactions that have locked items. Every method fails with UNAVAILABLE if a replica set cannot be asked. A method
 * with an asynchronous result only sends its requests; the caller then waits in {@link Pending#get}.
 */
public interface Decisions {

    /** Of a store whose transactions never lock items. */
    Decisions NONE = new Decisions() {
        @Override
        public boolean isCommitted(TransactionId id) {
            return false;
        }

        @Override
        public void finish(int replicaSetId, FinishItems finish) {
            throw new IllegalStateException("no transaction has locked items");
        }

        @Override
        public Pending<Long> commitTime(int replicaSetId, Share share, long closed) {
            return Pending.of(0L);
        }

        @Override
        public Pending<?> finish(int replicaSetId, Share share, long commitTime) {
            throw new IllegalStateException("no transaction has locked items");
        }

        @Override
        public void end(int replicaSetId, Share share) {
            throw new IllegalStateException("no transaction has locked items");
        }
    };

    /** Whether a transaction of the ledger was committed before this was called. */
    boolean isCommitted(TransactionId id);

    /** Carries out a decision of the ledger in a replica set, and waits for it. */
    void finish(int replicaSetId, FinishItems finish);

    /**
     * The commit time of a transaction that was committed before this was called. Otherwise 0, and also if all participants have finished it.
     *
     * @param share as the replica set has it
     * @param closed a time that this set has closed; if the answer is 0, the transaction can only commit after it
     */
    Pending<Long> commitTime(int replicaSetId, Share share, long closed);

    /** Writes the items of a committed share. */
    Pending<?> finish(int replicaSetId, Share share, long commitTime);

    /** Finishes a share if its transaction is committed, and otherwise cancels the transaction. */
    void end(int replicaSetId, Share share);
}
