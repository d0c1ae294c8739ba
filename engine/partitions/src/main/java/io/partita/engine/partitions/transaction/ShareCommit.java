package io.partita.engine.partitions.transaction;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Vote;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.FinishShare;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionCommand.SharePlan;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to commit a transaction in shares. It waits for two writes of each log: all participants prepare at once, and then all finish at
 * once. Large shares take several rounds of both. For one thread.
 */
final class ShareCommit {

    private static final int LEAST_PATIENCE_SECONDS = 5;
    private static final int ITEMS_PER_SECOND = 2_000;
    private static final int PAGES_PER_SECOND = 100;

    private final Participants participants;
    private final FinishedShares finished;
    private final TransactionId id;
    private final @Nullable TokenHome home;
    private final ReadGuards guards;
    private final Map<Integer, Participant> sets = new TreeMap<>();
    private final Written[] written;
    private final StoreException.Reason[] reasons;

    /** What the home of the token says of an earlier request, or a set that bars this transaction. */
    private @Nullable Result answer;

    /** Why a piece could not be checked, which is no reason of a cancellation. */
    private @Nullable StoreException failure;

    /** Whether a piece was certainly not prepared, so that the transaction can never commit. */
    private boolean isLost;

    private boolean sharesLocks;

    /** A replica set with its pieces. */
    private static final class Participant {

        private final int replicaSetId;
        private final List<SetWrites> pieces;
        private int sent;
        private long preparedAt;
        private boolean isUnknown;

        Participant(int replicaSetId, List<SetWrites> pieces) {
            this.replicaSetId = replicaSetId;
            this.pieces = new ArrayList<>(pieces);
        }

        boolean mayHaveShare() {
            return preparedAt > 0 || isUnknown;
        }
    }

    /** @param pieces of the writes, by their replica sets */
    ShareCommit(
            Participants participants,
            FinishedShares finished,
            TransactionId id,
            Map<Integer, List<SetWrites>> pieces,
            @Nullable TokenHome home,
            ReadGuards guards) {
        this.participants = participants;
        this.finished = finished;
        this.id = id;
        this.home = home;
        this.guards = guards;
        pieces.forEach((replicaSetId, own) -> sets.put(replicaSetId, new Participant(replicaSetId, own)));
        guards.ranges().keySet().forEach(this::include);
        if (home != null) {
            include(home.replicaSetId());
        }
        int size = pieces.values().stream()
                .flatMap(List::stream)
                .mapToInt(piece -> piece.writes().size())
                .sum();
        this.written = new Written[size];
        this.reasons = new StoreException.Reason[size];
        Arrays.fill(written, new Written(null, null, WriteResponse.NO_COLLECTION));
        Arrays.fill(reasons, StoreException.Reason.NONE);
    }

    private void include(int replicaSetId) {
        sets.computeIfAbsent(replicaSetId, added -> new Participant(added, List.of(SetWrites.empty())));
    }

    /**
     * Answers as {@link Coordinator#write} does, or with {@link Result.Claimed} or {@link Result.Barred}.
     *
     * @param addsChildren whether its pieces are {@link TransactionCommand.PrepareChildren}
     */
    Result commit(boolean addsChildren) {
        sharesLocks = addsChildren;
        if (!prepareAll()) {
            finish(0);
            return refusal();
        }
        long commitTime = failure == null ? preparedAt() + 1 : resolve(failure);
        if (finish(commitTime).size() == sets.size() && sets.size() > 1) {
            sets.keySet().forEach(replicaSetId -> finished.add(replicaSetId, id));
        }
        return new Result.WrittenTogether(List.of(written));
    }

    private long preparedAt() {
        return sets.values().stream().mapToLong(set -> set.preparedAt).max().orElse(0);
    }

    /** Returns whether the transaction may be committed: every piece was sent, and none was refused. */
    private boolean prepareAll() {
        boolean validates = !guards.ranges().isEmpty();
        Participant last = sets.values().iterator().next();
        if (validates) {
            // One share that lacks an empty piece keeps the whole transaction open.
            last.pieces.add(SetWrites.empty());
        }
        ToIntFunction<Participant> before = set -> set.pieces.size() - (validates && set.equals(last) ? 1 : 0);
        while (isSound() && sets.values().stream().anyMatch(set -> set.sent < before.applyAsInt(set))) {
            prepareRound(before);
        }
        if (validates && isSound()) {
            try {
                guards.validation().run();
                prepareRound(set -> set.pieces.size());
            } catch (StoreException changed) {
                failure = changed;
            }
        }
        return !isLost && sets.values().stream().allMatch(set -> set.sent == set.pieces.size());
    }

    private boolean isSound() {
        return !isLost && failure == null;
    }

    private void prepareRound(ToIntFunction<Participant> until) {
        List<Runnable> waits = new ArrayList<>();
        for (Participant set : sets.values()) {
            int first = set.sent;
            set.sent = Math.min(until.applyAsInt(set), first + Participants.ROUND);
            List<Command> commands = IntStream.range(first, set.sent)
                    .<Command>mapToObj(number -> piece(set, number))
                    .toList();
            List<Pending<Result>> proposals =
                    commands.isEmpty() ? List.of() : participants.send(set.replicaSetId, commands);
            for (int i = 0; i < proposals.size(); i++) {
                SetWrites piece = set.pieces.get(first + i);
                Pending<Result> proposal = proposals.get(i);
                waits.add(() -> take(set, piece, proposal));
            }
        }
        waits.forEach(Runnable::run);
    }

    private TransactionCommand piece(Participant set, int number) {
        int patience = LEAST_PATIENCE_SECONDS + written.length / ITEMS_PER_SECOND + guards.pages() / PAGES_PER_SECOND;
        SharePlan plan = new SharePlan(List.copyOf(sets.keySet()), set.pieces.size(), patience);
        List<ItemCommand> writes = set.pieces.get(number).writes();
        KeyRanges ranges =
                number == 0 ? guards.ranges().getOrDefault(set.replicaSetId, KeyRanges.NONE) : KeyRanges.NONE;
        TokenHome here = number == 0 && home != null && home.replicaSetId() == set.replicaSetId ? home : null;
        PrepareShare piece = new PrepareShare(id, plan, writes, ranges, here == null ? null : here.request());
        TransactionCommand command = sharesLocks ? new TransactionCommand.PrepareChildren(piece) : piece;
        return here == null ? command : here.step(command);
    }

    private void take(Participant set, SetWrites piece, Pending<Result> proposal) {
        try {
            Result result = proposal.get();
            if (result instanceof Result.Prepared prepared) {
                set.preparedAt = Math.max(set.preparedAt, prepared.time());
                place(piece, prepared.writes().writes(), written);
            } else {
                isLost = true;
                answer = answer == null || answer instanceof Result.Barred ? result : answer;
            }
        } catch (StoreException refusal) {
            boolean isUnknown = refusal.code().outcome() == ErrorCode.Outcome.UNKNOWN;
            set.isUnknown |= isUnknown;
            isLost |= !isUnknown;
            if (refusal.code() == ErrorCode.TRANSACTION_CANCELED) {
                place(piece, refusal.reasons(), reasons);
            } else if (failure == null || rank(refusal) > rank(failure)) {
                failure = refusal;
            }
        }
    }

    private static <T> void place(SetWrites piece, List<T> ofPiece, T[] all) {
        for (int i = 0; i < ofPiece.size(); i++) {
            all[piece.positions().get(i)] = ofPiece.get(i);
        }
    }

    /** The caller hears of its token first, and then of what it can try again at once. */
    private static int rank(StoreException refusal) {
        return switch (refusal.code()) {
            case TOKEN_MISMATCH, TRANSACTION_IN_PROGRESS -> 2;
            case MOVED, GUARDED -> 1;
            default -> 0;
        };
    }

    private Result refusal() {
        if (answer != null && !(answer instanceof Result.Barred && failure != null)) {
            return answer;
        }
        throw failure == null ? StoreException.cancelled(List.of(reasons)) : LedgerClient.nothingDone(failure);
    }

    /** Asks the sets whose answers were lost, and returns the commit time if they have prepared. */
    private long resolve(StoreException lost) {
        List<Integer> asked = sets.values().stream()
                .filter(set -> set.isUnknown)
                .map(set -> set.replicaSetId)
                .toList();
        long commitTime;
        try {
            commitTime = participants.commitTime(asked, new AskShare(id, 0, true), preparedAt());
        } catch (StoreException silent) {
            throw lost;
        }
        if (commitTime > 0) {
            return commitTime;
        }
        // A set also lacks the share if recovery has committed the transaction and all sets have forgotten it.
        boolean isCancelled = finish(0).stream()
                .anyMatch(vote -> vote.state() != ShareState.ABSENT && vote.state() != ShareState.COMMITTED);
        throw isCancelled ? LedgerClient.nothingDone(lost) : lost;
    }

    /** Returns the votes of the sets that have finished. What this misses, recovery does. */
    private List<Vote> finish(long commitTime) {
        List<Supplier<Vote>> waits = new ArrayList<>();
        for (Participant set : sets.values()) {
            if (set.mayHaveShare()) {
                FinishShare finish = finishing(set, commitTime);
                Pending<Result> first =
                        participants.propose(set.replicaSetId, List.of(finish)).get(0);
                waits.add(() -> participants.finishRest(set.replicaSetId, finish, first));
            }
        }
        List<Vote> votes = new ArrayList<>();
        for (Supplier<Vote> wait : waits) {
            try {
                votes.add(wait.get());
            } catch (StoreException left) {
                // The share stays until recovery finds it.
            }
        }
        return votes;
    }

    private FinishShare finishing(Participant set, long commitTime) {
        int numbers =
                set.pieces.stream().mapToInt(piece -> piece.writes().size()).reduce(1, Math::max);
        boolean remembers = commitTime > 0 && home != null && home.replicaSetId() == set.replicaSetId;
        List<Integer> sizes =
                remembers ? Arrays.stream(written).map(Written::bytes).toList() : List.of();
        return new FinishShare(id, commitTime, numbers, sizes, finished.take(set.replicaSetId));
    }
}
