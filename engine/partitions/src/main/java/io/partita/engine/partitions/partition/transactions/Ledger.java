package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.ClaimToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseClaim;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.SettleClaim;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.items.Shares;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.partitions.partition.transactions.RequestTokens.Claim;
import io.partita.engine.partitions.partition.transactions.RequestTokens.Committed;
import io.partita.engine.partitions.partition.transactions.RequestTokens.Undecided;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of requests: those of which this replica set is the home, and those that were claimed for it.
 *
 * <p>The logs of release 0.2.0 also keep the open transactions here, in the metadata set. A transaction enters before it locks an item, and can commit
 * only while it is here. To cancel it is to remove it. So no decision depends on a clock, however late a coordinator comes back.
 */
final class Ledger {
    static final int MOST_TRANSACTIONS = 100_000;

    /** In one period: about a gigabyte, and 16,000 transactions a second. */
    static final int MOST_TOKENS = 10_000_000;

    private static final byte[] CLAIM_FENCE = SystemKeys.claimFence();
    private static final byte[] TOKEN_EPOCH = SystemKeys.tokenEpoch();

    private final StagedWrites writes;
    private final RequestTokens requests;
    private final Shares shares;

    /** A store of one process never gets an epoch, and no cache spares the lookup of an absent row. */
    private boolean isKnownWithoutEpoch;

    Ledger(StagedWrites writes, Shares shares) {
        this.writes = writes;
        this.shares = shares;
        this.requests = new RequestTokens(writes);
    }

    /**
     * What came of a request when it came before, or the claim of its token; null if it is to be executed.
     *
     * @throws StoreException TOKEN_MISMATCH if another request has the token; TRANSACTION_IN_PROGRESS if the request is
     *     not decided; THROTTLED if there is no room for its token
     */
    @Nullable
    Result admit(RepeatableRequest request) {
        advance(request.millis());
        RequestTokens.Entry entry = requests.find(request.token());
        if (entry == null || (entry.state() instanceof Undecided open && !isOpen(open.transaction()))) {
            checkRoom(LedgerState.read(writes).tokens(), MOST_TOKENS, "request tokens of the last ten minutes");
            return null;
        } else if (entry.state() instanceof Claim claim) {
            return new Result.Claimed(claim.replicaSetId(), claim.number(), false);
        } else if (!Arrays.equals(entry.digest(), request.digest())) {
            throw new StoreException(
                    ErrorCode.TOKEN_MISMATCH,
                    "Specified idempotent token was used with different request parameters within the idempotency window");
        } else if (entry.state() instanceof Committed committed) {
            return new Result.Repeated(committed.sizes());
        }
        throw RepeatableRequest.inProgress(null);
    }

    private boolean isOpen(TransactionId id) {
        return shares.staged(id) != null || find(id) != null;
    }

    /** Notes that an admitted request has a share here. Its token is free again if the share is removed without {@link #remember}. */
    void reserve(RepeatableRequest request, TransactionId id) {
        requests.stage(request, new Undecided(id), null);
    }

    /** Remembers a request whose share is committed. */
    void rememberReserved(RepeatableRequest request, List<Integer> sizes) {
        requests.stage(request, new Committed(sizes), requests.find(request.token()));
    }

    /**
     * Refuses a step of a coordinator that knows only earlier homes of tokens, and all such steps from now on.
     *
     * @throws StoreException MOVED
     */
    void enter(int epoch) {
        long known = isKnownWithoutEpoch ? 0 : writes.number(TOKEN_EPOCH);
        isKnownWithoutEpoch = known == 0 && epoch == 0;
        if (epoch < known) {
            throw new StoreException(ErrorCode.MOVED, "The token of the request has another home");
        } else if (epoch > known) {
            writes.putNumber(TOKEN_EPOCH, epoch);
        }
    }

    boolean hasTokens() {
        return LedgerState.read(writes).hasTokens();
    }

    private static void checkRoom(int count, int most, String what) {
        if (count >= most) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "The ledger holds " + count + " " + what + ", which is its limit; try again later");
        }
    }

    /** Remembers an admitted request that one command has executed. */
    void remember(RepeatableRequest request, List<Integer> sizes) {
        requests.stage(request, new Committed(sizes), null);
    }

    void advance(long millis) {
        requests.advance(millis);
    }

    Result claim(long number, ClaimToken claim) {
        Result earlier = admit(claim.request());
        if (earlier != null) {
            return earlier;
        }
        requests.stage(claim.request(), new Claim(claim.replicaSetId(), number), null);
        return new Result.Claimed(claim.replicaSetId(), number, true);
    }

    void close(CloseClaim close) {
        RequestTokens.Entry entry = requests.find(close.request().token());
        if (entry != null && entry.state() instanceof Claim claim && claim.number() == close.claim()) {
            if (close.sizes().isEmpty()) {
                requests.remove(close.request().token(), entry);
            } else {
                requests.stage(close.request(), new Committed(close.sizes()), entry);
            }
        }
    }

    /** One number bars all claims up to it, so the bar never has to expire. Their clients repeat them. */
    Result settle(SettleClaim settle) {
        Result earlier = admit(settle.request());
        if (earlier != null) {
            return earlier;
        }
        if (settle.claim() > claimFence()) {
            writes.putNumber(CLAIM_FENCE, settle.claim());
        }
        return Result.Done.DONE;
    }

    /** The number up to which claims are barred. */
    long claimFence() {
        return writes.number(CLAIM_FENCE);
    }

    Result begin(BeginTransaction begin) {
        RepeatableRequest request = begin.request();
        if (request != null) {
            Result earlier = admit(request);
            if (earlier != null) {
                return earlier;
            }
            reserve(request, begin.id());
        }
        LedgerState state = LedgerState.read(writes);
        checkRoom(state.transactions(), MOST_TRANSACTIONS, "open transactions");
        state.plusTransactions(1).stage(writes);
        stage(new OpenTransaction(begin.id(), false, List.of()));
        return Result.Done.DONE;
    }

    Result.Decided decide(DecideTransaction decide) {
        OpenTransaction open = find(decide.id());
        if (open == null || open.committed()) {
            return new Result.Decided(open != null);
        }
        boolean commit = decide.commit() && rememberDecided(decide);
        if (commit) {
            stage(new OpenTransaction(decide.id(), true, decide.storageKeys()));
        } else {
            remove(decide.id());
        }
        return new Result.Decided(commit);
    }

    /** False if the token has expired since the transaction began: a repetition may have used it. */
    private boolean rememberDecided(DecideTransaction decide) {
        RepeatableRequest request = decide.request();
        if (request != null) {
            RequestTokens.Entry begun = requests.find(request.token());
            if (begun == null || !begun.state().equals(new Undecided(decide.id()))) {
                return false;
            }
            requests.stage(request, new Committed(decide.sizes()), begun);
        }
        return true;
    }

    /** False also after {@link #forget}, when the transaction has no locks any more. */
    boolean isCommitted(TransactionId id) {
        OpenTransaction open = find(id);
        return open != null && open.committed();
    }

    void forget(TransactionId id) {
        if (isCommitted(id)) {
            remove(id);
        }
    }

    private @Nullable OpenTransaction find(TransactionId id) {
        byte[] value = writes.get(row(id));
        return value == null ? null : OpenTransaction.decode(id, value);
    }

    private void stage(OpenTransaction transaction) {
        writes.batch().put(row(transaction.id()), transaction.encode());
    }

    private void remove(TransactionId id) {
        LedgerState.read(writes).plusTransactions(-1).stage(writes);
        writes.batch().delete(row(id));
    }

    private static byte[] row(TransactionId id) {
        return SystemKeys.transaction(id.millis(), id.random());
    }
}
