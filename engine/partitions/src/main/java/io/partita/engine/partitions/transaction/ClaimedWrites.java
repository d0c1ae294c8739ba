package io.partita.engine.partitions.transaction;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.ClaimToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseClaim;
import io.partita.engine.partitions.command.TransactionCommand.CloseTime;
import io.partita.engine.partitions.command.TransactionCommand.SettleClaim;
import io.partita.engine.partitions.command.TransactionCommand.WriteClaimed;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import java.util.List;

/**
 * Writes the items of one replica set with one command and without locks, although their request has a token. The
 * home of the token notes only which set knows the outcome. Safe for any number of threads.
 */
final class ClaimedWrites {
    /** The digest of no request. */
    private static final byte[] NO_REQUEST = {0};

    private final LedgerClient ledger;

    ClaimedWrites(LedgerClient ledger) {
        this.ledger = ledger;
    }

    /** The outcome, or the claim of an earlier request. */
    Result write(int replicaSetId, WriteTogether write, TokenHome home) {
        RepeatableRequest request = home.request();
        Result answer = ledger.open(home.replicaSetId(), home.step(new ClaimToken(request, replicaSetId)));
        if (!(answer instanceof Result.Claimed claim) || !claim.granted()) {
            return answer;
        }
        Result result;
        try {
            result = ledger.apply(replicaSetId, new WriteClaimed(write, claim.number()));
        } catch (StoreException e) {
            if (e.code().outcome() == ErrorCode.Outcome.NOT_DONE) {
                ledger.send(home.replicaSetId(), new CloseClaim(request, claim.number(), List.of()));
            }
            throw e;
        }
        if (result instanceof Result.Barred barred) {
            // The next claim of this home has to pass the fence.
            ledger.send(home.replicaSetId(), new CloseTime(barred.fence()));
            ledger.send(home.replicaSetId(), new CloseClaim(request, claim.number(), List.of()));
            throw RepeatableRequest.inProgress(null);
        } else if (result instanceof Result.WrittenTogether written) {
            List<Integer> sizes =
                    written.writes().stream().map(Result.Written::bytes).toList();
            ledger.send(home.replicaSetId(), new CloseClaim(request, claim.number(), sizes));
        }
        return result;
    }

    /**
     * Gives a free token to a request that does nothing, unless its own request ends the claim first.
     *
     * @return the outcome or the claim of an earlier request, if the token was not free
     */
    Result take(TokenHome home) {
        RepeatableRequest request = home.request();
        Result answer = ledger.open(home.replicaSetId(), home.step(new ClaimToken(request, home.replicaSetId())));
        if (!(answer instanceof Result.Claimed claim) || !claim.granted()) {
            return answer;
        }
        RepeatableRequest nothing = new RepeatableRequest(request.token(), NO_REQUEST, request.millis());
        return ledger.apply(home.replicaSetId(), new CloseClaim(nothing, claim.number(), List.of(0)));
    }

    /**
     * Ends the claim of an earlier request.
     *
     * @return {@link Result.Repeated} if that request was done; otherwise it never will be, and the token is free
     * @throws StoreException TOKEN_MISMATCH if it was another request; TRANSACTION_IN_PROGRESS if its outcome stays unknown
     */
    Result settle(Result.Claimed earlier, TokenHome home) {
        RepeatableRequest request = home.request();
        try {
            Result result = ledger.apply(earlier.replicaSetId(), new SettleClaim(request, earlier.number()));
            return result instanceof Result.Repeated
                    ? result
                    : ledger.apply(home.replicaSetId(), new CloseClaim(request, earlier.number(), List.of()));
        } catch (StoreException e) {
            throw e.code() == ErrorCode.TOKEN_MISMATCH ? e : RepeatableRequest.inProgress(e);
        }
    }
}
