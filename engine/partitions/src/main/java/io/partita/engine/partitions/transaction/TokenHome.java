package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionCommand;

/** The replica set that keeps the token of a request, as of an epoch of {@link TokenHomes}. */
record TokenHome(RepeatableRequest request, int replicaSetId, int epoch) {

    /** A step for this set, which refuses it if the epoch is over. */
    TransactionCommand step(TransactionCommand step) {
        return epoch == 0 ? step : new TransactionCommand.InEpoch(epoch, step);
    }
}
