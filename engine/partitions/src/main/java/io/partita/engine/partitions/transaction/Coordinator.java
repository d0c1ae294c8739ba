package io.partita.engine.partitions.transaction;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.Result.WrittenTogether;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Commits transactions that this process was asked for. Safe for any number of threads if the random generator is. */
public final class Coordinator {

    /** One command writes all items, and no log entry has to carry it. */
    private static final TransactionLimit IN_ONE_PROCESS = new TransactionLimit(100_000, 64L << 20);

    /** The share of a replica set is one log entry, which can number 1,024 changes. */
    private static final TransactionLimit IN_A_CLUSTER = new TransactionLimit(1_000, TransactWriteRequest.MAX_BYTES);

    private final TransactionLimit limit;
    private final LedgerClient ledger;
    private final ClaimedWrites claims;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Runnable permission;
    private final LongSupplier ledgerTime;

    /** A coordinator in a cluster whose nodes all know transactions. */
    public Coordinator(ReplicaSets sets, InstantSource clock, RandomGenerator random) {
        this(sets, clock, random, () -> {});
    }

    /**
     * A coordinator in a cluster. It leaves the ledger's time to {@link Recovery}.
     *
     * @param random makes transactions distinct
     * @param permission throws an UNAVAILABLE StoreException while a node of the cluster does not know transactions
     */
    public Coordinator(ReplicaSets sets, InstantSource clock, RandomGenerator random, Runnable permission) {
        this(sets, clock, random, permission, () -> 0, IN_A_CLUSTER);
    }

    /** The only coordinator of a store of one process, whose requests bring the time to the ledger. */
    public static Coordinator embedded(
            ReplicaSet set, LedgerState ledger, InstantSource clock, RandomGenerator random) {
        return new Coordinator(
                id -> set, clock, random, () -> {}, new ForwardClock(clock, ledger.millis())::millis, IN_ONE_PROCESS);
    }

    private Coordinator(
            ReplicaSets sets,
            InstantSource clock,
            RandomGenerator random,
            Runnable permission,
            LongSupplier ledgerTime,
            TransactionLimit limit) {
        this.limit = limit;

        this.ledger = new LedgerClient(sets);
        this.claims = new ClaimedWrites(ledger);
        this.clock = clock;
        this.random = random;
        this.permission = permission;
        this.ledgerTime = ledgerTime;
    }

    /**
     * Checks that the cluster has transactions.
     *
     * @throws StoreException UNAVAILABLE while a node does not know them
     */
    public void checkAllowed() {
        permission.run();
    }

    /** The largest transaction that it commits. */
    public TransactionLimit limit() {
        return limit;
    }

    /** A request that comes now, and may come again. */
    public RepeatableRequest repeatable(String token, byte[] digest) {
        return new RepeatableRequest(token, digest, ledgerTime.getAsLong());
    }

    /**
     * A write of a transaction.
     *
     * @param replicaSetId the replica set that hosts the item
     */
    public record Part(int replicaSetId, ItemCommand write) {}

    /**
     * Writes all items or none.
     *
     * @param request known again when it comes again, or null
     * @return {@link WrittenTogether} in the order of the parts, or {@link Result.Repeated}
     * @throws StoreException TRANSACTION_CANCELED with a reason for each part; MOVED if an item is not hosted where the part says, and
     *     has to be looked for; UNKNOWN_OUTCOME
     */
    public Result write(List<Part> parts, @Nullable RepeatableRequest request) {
        Result result = attempt(parts, request);
        if (request != null && result instanceof Result.Claimed earlier) {
            result = claims.settle(earlier, request) instanceof Result.Repeated repeated
                    ? repeated
                    : attempt(parts, request);
        }
        if (result instanceof Result.Claimed) {
            throw RepeatableRequest.inProgress(null);
        }
        return result;
    }

    private Result attempt(List<Part> parts, @Nullable RepeatableRequest request) {
        Map<Integer, Share> shares = shares(parts);
        TransactionId id = new TransactionId(clock.millis(), random.nextLong());
        if (shares.size() > 1) {
            return new TwoPhaseCommit(id, shares, parts.size(), request).commit();
        }
        int only = parts.get(0).replicaSetId();
        WriteTogether write =
                new WriteTogether(id, parts.stream().map(Part::write).toList(), request);
        return request == null || only == ClusterState.METADATA_SET_ID
                ? ledger.apply(only, write)
                : claims.write(only, write, request);
    }

    /** What one replica set has of a transaction. */
    private static final class Share {
        private final List<Integer> positions = new ArrayList<>();
        private final List<ItemCommand> writes = new ArrayList<>();

        List<byte[]> storageKeys() {
            return writes.stream().map(ItemCommand::storageKey).toList();
        }
    }

    private static Map<Integer, Share> shares(List<Part> parts) {
        Map<Integer, Share> shares = new TreeMap<>();
        for (int i = 0; i < parts.size(); i++) {
            Share share = shares.computeIfAbsent(parts.get(i).replicaSetId(), replicaSetId -> new Share());
            share.positions.add(i);
            share.writes.add(parts.get(i).write());
        }
        return shares;
    }

    /** One two-phase commit. */
    private final class TwoPhaseCommit {
        private final TransactionId id;
        private final Map<Integer, Share> shares;
        private final @Nullable RepeatableRequest request;
        private final Written[] written;
        private final StoreException.Reason[] reasons;

        /** Why an item could not be checked, which is no reason of a cancellation. */
        private @Nullable StoreException failure;

        private boolean refused;

        TwoPhaseCommit(TransactionId id, Map<Integer, Share> shares, int size, @Nullable RepeatableRequest request) {
            this.id = id;
            this.shares = shares;
            this.request = request;
            this.written = new Written[size];
            this.reasons = new StoreException.Reason[size];
        }

        Result commit() {
            Result begun = ledger.open(new BeginTransaction(id, request));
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
                ledger.send(new ForgetDecision(id));
            }
            return new WrittenTogether(List.of(written));
        }

        private void prepare() {
            Map<Integer, Pending<Result>> proposals = new TreeMap<>();
            shares.forEach((replicaSetId, share) ->
                    proposals.put(replicaSetId, ledger.propose(replicaSetId, new PrepareItems(id, share.writes))));
            proposals.forEach((replicaSetId, proposal) -> take(shares.get(replicaSetId), proposal));
        }

        private void take(Share share, Pending<Result> proposal) {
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
            for (int i = 0; i < share.positions.size(); i++) {
                int position = share.positions.get(i);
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
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "The transaction was cancelled because its preparation took too long");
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
}
