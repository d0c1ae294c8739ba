package io.partita.engine.partitions.transaction;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Vote;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.FinishShare;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.replicaset.Decisions;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Asks the replica sets of a transaction about their shares, and has them finish. A transaction is committed exactly if all its shares have been
 * prepared, so any node finds its outcome without a ledger. Safe for any number of threads.
 *
 * <p>Source: Aguilera and others, "Sinfonia: a new paradigm for building scalable distributed systems", SOSP 2007.
 */
public final class Participants implements Decisions {

    /** The most items of a piece in a cluster. */
    static final int PIECE_ITEMS = 100;

    /** A piece ends with the item that passes this. */
    static final int PIECE_BYTES = 512 << 10;

    /** How many pieces of a share are under way at once. Together they fit a message. */
    static final int ROUND = 6;

    private final ReplicaSets sets;
    private final LedgerClient ledger;
    private final IntPredicate isRetired;

    /** @param isRetired whether a replica set has ended, which it does only without shares */
    public Participants(ReplicaSets sets, IntPredicate isRetired) {
        this.sets = sets;
        this.ledger = new LedgerClient(sets);
        this.isRetired = isRetired;
    }

    @Override
    public boolean isCommitted(TransactionId id) {
        return ledger.isCommitted(id);
    }

    @Override
    public void finish(int replicaSetId, FinishItems finish) {
        ledger.apply(replicaSetId, finish);
    }

    @Override
    public Pending<Long> commitTime(int replicaSetId, Share share, long closed) {
        if (share.state() != ShareState.PREPARED) {
            return Pending.of(share.state() == ShareState.COMMITTED ? share.time() : 0);
        }
        List<Integer> others = share.plan().participants().stream()
                .filter(id -> id != replicaSetId)
                .toList();
        List<Pending<Result>> votes = ask(others, new AskShare(share.id(), closed, false));
        return Pending.deferred(() -> count(votes, share.time()));
    }

    /**
     * The commit time that follows from the votes of some replica sets, or 0 if one of them has no prepared share.
     *
     * @param preparedAt the latest time at which one of the other participants has prepared
     * @throws StoreException UNAVAILABLE if it depends on a set that does not answer
     */
    long commitTime(List<Integer> asked, AskShare ask, long preparedAt) {
        return count(ask(asked, ask), preparedAt);
    }

    private List<Pending<Result>> ask(List<Integer> asked, AskShare ask) {
        return asked.stream().map(id -> propose(id, List.of(ask)).get(0)).toList();
    }

    private static long count(List<Pending<Result>> votes, long preparedAt) {
        long latest = preparedAt;
        StoreException failure = null;
        for (Pending<Result> pending : votes) {
            try {
                Vote vote = (Vote) pending.get();
                if (vote.state() != ShareState.PREPARED) {
                    return vote.state() == ShareState.COMMITTED ? vote.time() : 0;
                }
                latest = Math.max(latest, vote.time());
            } catch (StoreException silent) {
                failure = silent;
            }
        }
        if (failure != null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "The outcome of a transaction cannot be found: " + failure.getMessage(),
                    failure);
        }
        return latest + 1;
    }

    @Override
    public Pending<?> finish(int replicaSetId, Share share, long commitTime) {
        FinishShare finish = new FinishShare(
                share.id(),
                commitTime,
                Math.max(PIECE_ITEMS, share.storageKeys().size()),
                List.of(),
                List.of());
        Pending<Result> first = propose(replicaSetId, List.of(finish)).get(0);
        return Pending.deferred(() -> finishRest(replicaSetId, finish, first));
    }

    @Override
    public void end(int replicaSetId, Share share) {
        List<Integer> all = share.plan().participants();
        long commitTime = switch (share.state()) {
            case COMMITTED -> share.time();
            case CANCELLED -> 0;
            default ->
                commitTime(
                        Stream.concat(Stream.of(replicaSetId), all.stream())
                                .distinct()
                                .toList(),
                        new AskShare(share.id(), 0, true),
                        0);
        };
        finish(replicaSetId, share, commitTime).get();
        if (commitTime > 0 && all.size() > 1) {
            all.stream()
                    .filter(other -> other != replicaSetId)
                    .forEach(other -> finish(other, share, commitTime).get());
            FinishShare forgetting = new FinishShare(share.id(), commitTime, 1, List.of(), List.of(share.id()));
            propose(replicaSetId, List.of(forgetting)).get(0).get();
        }
    }

    /** Waits for the first command that finishes a share, and repeats it until no item is left. Returns the first vote. */
    Vote finishRest(int replicaSetId, FinishShare finish, Pending<Result> first) {
        Vote vote = (Vote) first.get();
        FinishShare next = new FinishShare(finish.id(), finish.commitTime(), finish.numbers(), List.of(), List.of());
        boolean isFinished = vote.isFinished();
        while (!isFinished) {
            for (Pending<Result> piece : propose(replicaSetId, Collections.nCopies(ROUND, next))) {
                isFinished = ((Vote) piece.get()).isFinished();
            }
        }
        return vote;
    }

    /** Sends questions or finishing steps. A retired set has no share. */
    List<Pending<Result>> propose(int replicaSetId, List<Command> commands) {
        return isRetired.test(replicaSetId)
                ? Collections.nCopies(commands.size(), Pending.of(new Vote(ShareState.ABSENT, 0, true)))
                : send(replicaSetId, commands);
    }

    /** Never throws: a failure is that of each proposal. */
    List<Pending<Result>> send(int replicaSetId, List<Command> commands) {
        try {
            return sets.set(replicaSetId).propose(commands);

        } catch (StoreException unknownSet) {
            return Collections.nCopies(commands.size(), Pending.failed(unknownSet));
        }
    }
}
