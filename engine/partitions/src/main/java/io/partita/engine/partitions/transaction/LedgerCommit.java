package io.partita.engine.partitions.transaction;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.Result.WrittenTogether;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.metadata.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One two-phase commit that the ledger decides, in a cluster below feature level 3. */
final class LedgerCommit {

    private final LedgerClient ledger;
    private final TransactionId id;
    private final Map<Integer, SetWrites> shares;
    private final @Nullable RepeatableRequest request;
    private final Written[] written;
    private final StoreException.Reason[] reasons;

    /** Why an item could not be checked, which is no reason of a cancellation. */
    private @Nullable StoreException failure;

    private boolean refused;

    LedgerCommit(
            LedgerClient ledger,
            TransactionId id,
            Map<Integer, SetWrites> shares,
            int size,
            @Nullable RepeatableRequest request) {
        this.ledger = ledger;
        this.id = id;
        this.shares = shares;
        this.request = request;
        this.written = new Written[size];
        this.reasons = new StoreException.Reason[size];
    }

    Result commit() {
        Result begun = ledger.open(ClusterState.METADATA_SET_ID, new BeginTransaction(id, request));
        if (begun != Result.Done.DONE) {
            return begun;
        }
        prepare();
        if (failure != null) {
            cancel();
            throw LedgerClient.nothingDone(failure);
        } else if (refused) {
            cancel();
            throw StoreException.cancelled(List.of(reasons));
        }
        decide();
        if (finish(true)) {
            // Recovery removes it otherwise.
            ledger.send(ClusterState.METADATA_SET_ID, new ForgetDecision(id));
        }
        return new WrittenTogether(List.of(written));
    }

    private void prepare() {
        Map<Integer, Pending<Result>> proposals = new TreeMap<>();
        shares.forEach((replicaSetId, share) ->
                proposals.put(replicaSetId, ledger.propose(replicaSetId, new PrepareItems(id, share.writes()))));
        proposals.forEach((replicaSetId, proposal) -> take(shares.get(replicaSetId), proposal));
    }

    private void take(SetWrites share, Pending<Result> proposal) {
        List<Written> done = List.of();
        List<StoreException.Reason> refusals = List.of();
        try {
            done = ((WrittenTogether) proposal.get()).writes();
        } catch (StoreException e) {
            if (e.code() != ErrorCode.TRANSACTION_CANCELED) {
                failure = failure == null || e.code() == ErrorCode.MOVED ? e : failure;
                return;
            }
            refusals = e.reasons();
            refused = true;
        }
        for (int i = 0; i < share.positions().size(); i++) {
            int position = share.positions().get(i);
            reasons[position] = refusals.isEmpty() ? StoreException.Reason.NONE : refusals.get(i);
            written[position] = done.isEmpty() ? new Written(null, null, 0) : done.get(i);
        }
    }

    private void decide() {
        List<byte[]> storageKeys = new ArrayList<>();
        shares.values().forEach(share -> storageKeys.addAll(share.storageKeys()));
        List<Integer> sizes = request == null
                ? List.of()
                : List.of(written).stream().map(Written::bytes).toList();
        boolean committed;
        try {
            committed = ledger.decide(new DecideTransaction(id, true, storageKeys, request, sizes));
        } catch (StoreException e) {
            if (e.code().outcome() == ErrorCode.Outcome.NOT_DONE) {
                cancel();
            }
            throw e;
        }
        if (!committed) {
            finish(false);
            throw LedgerClient.tookTooLong();
        }
    }

    /** Unlocks the items, and frees the token for the next attempt. What this misses, recovery does. */
    private void cancel() {
        finish(false);
        succeeds(ledger.propose(ClusterState.METADATA_SET_ID, DecideTransaction.cancel(id)));
    }

    /** Whether all replica sets have finished their items. */
    private boolean finish(boolean commit) {
        List<Pending<Result>> proposals = new ArrayList<>();
        shares.forEach((replicaSetId, share) ->
                proposals.add(ledger.propose(replicaSetId, new FinishItems(id, share.storageKeys(), commit))));
        boolean all = true;
        for (Pending<Result> proposal : proposals) {
            all &= succeeds(proposal);
        }
        return all;
    }

    private static boolean succeeds(Pending<Result> proposal) {
        try {
            proposal.get();
            return true;
        } catch (StoreException left) {
            return false;
        }
    }
}
