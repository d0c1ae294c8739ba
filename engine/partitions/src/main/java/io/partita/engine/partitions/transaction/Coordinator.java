package io.partita.engine.partitions.transaction;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.WrittenTogether;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.partition.items.SharedLocks;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Commits transactions that this process was asked for. Safe for any number of threads if the random generator is. */
public final class Coordinator {

    /** Each attempt passes the fence of another replica set. */
    private static final int MOST_ATTEMPTS = 5;

    /** A command of the log has sequence numbers for 1,024 changes, so a larger commit in one replica set is cut into pieces. */
    private static final int MOST_OF_ONE_ENTRY = 1_000;

    private final LedgerClient ledger;
    private final ClaimedWrites claims;
    private final Participants participants;
    private final FinishedShares finished = new FinishedShares();
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Supplier<ClusterState> cluster;

    /** Null in a cluster, which leaves the time of tokens to {@link Timekeepers}. */
    private final @Nullable ForwardClock ownTime;

    /** The highest fence that a replica set has barred a transaction with. */
    private final AtomicLong fence = new AtomicLong();

    /** A coordinator in a cluster whose tokens lie in the metadata set. */
    public Coordinator(ReplicaSets sets, InstantSource clock, RandomGenerator random) {
        this(sets, clock, random, () -> ClusterState.EMPTY);
    }

    /**
     * A coordinator in a cluster.
     *
     * @param random makes transactions distinct
     * @param cluster the state as this node knows it
     */
    public Coordinator(ReplicaSets sets, InstantSource clock, RandomGenerator random, Supplier<ClusterState> cluster) {
        this(sets, clock, random, cluster, null);
    }

    /** The only coordinator of a store of one process, whose requests bring the time to the ledger. */
    public static Coordinator embedded(
            ReplicaSet set, LedgerState ledger, InstantSource clock, RandomGenerator random) {
        return new Coordinator(
                id -> set, clock, random, () -> ClusterState.EMPTY, new ForwardClock(clock, ledger.millis()));
    }

    private Coordinator(
            ReplicaSets sets,
            InstantSource clock,
            RandomGenerator random,
            Supplier<ClusterState> cluster,
            @Nullable ForwardClock ownTime) {
        this.ledger = new LedgerClient(sets);
        this.claims = new ClaimedWrites(ledger);
        this.participants = new Participants(sets, id -> cluster.get().isRetired(id));
        this.clock = clock;
        this.random = random;
        this.cluster = cluster;
        this.ownTime = ownTime;
    }

    public TokenHomes tokenHomes() {
        return cluster.get().tokenHomes();
    }

    /** Whether this process has all items. One command then writes any number of them, because no log entry has to carry it. */
    public boolean isAlone() {
        return ownTime != null;
    }

    /** A request that comes now, and may come again. */
    public RepeatableRequest repeatable(String token, byte[] digest) {
        return new RepeatableRequest(token, digest, ownTime == null ? 0 : ownTime.millis());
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
     *     has to be looked for; GUARDED; UNKNOWN_OUTCOME
     */
    public Result write(List<Part> parts, @Nullable RepeatableRequest request, ReadGuards guards) {
        return request == null
                ? attempt(parts, null, guards)
                : once(request, tokenHomes(), home -> attempt(parts, home, guards));
    }

    /**
     * Returns whether a request was committed, and otherwise takes its token, so that it never will be.
     *
     * @throws StoreException TRANSACTION_IN_PROGRESS while it is undecided
     */
    public boolean settle(RepeatableRequest request) {
        try {
            // The first round may take the token, and the second then finds it taken.
            for (int round = 0; round < 2; round++) {
                if (once(request, cluster.get().tokenHomes(), claims::take) instanceof Result.Repeated) {
                    return true;
                }
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.TOKEN_MISMATCH) {
                return false;
            }
            throw failure;
        }
        throw RepeatableRequest.inProgress(null);
    }

    /** Makes an attempt at the home of a token, unless an earlier home knows the request. */
    private Result once(RepeatableRequest request, TokenHomes homes, Function<TokenHome, Result> attempt) {
        Integer earlier = homes.earlierOf(request.token());
        Result known = earlier == null
                ? Result.Done.DONE
                : settling(new TokenHome(request, earlier, homes.epoch()), this::check);
        return known instanceof Result.Repeated
                ? known
                : settling(new TokenHome(request, homes.of(request.token()), homes.epoch()), attempt);
    }

    /** Whether a request with this token was committed, or may still be. */
    public boolean knows(RepeatableRequest request) {
        TokenHomes homes = tokenHomes();
        return Stream.of(homes.earlierOf(request.token()), homes.of(request.token()))
                .filter(Objects::nonNull)
                .anyMatch(id -> !(check(new TokenHome(request, id, homes.epoch())) instanceof Result.Done));
    }

    private Result check(TokenHome home) {
        return ledger.open(home.replicaSetId(), home.step(new TransactionCommand.CheckToken(home.request())));
    }

    /** Makes an attempt, and another one after it has ended the claim of an earlier request. */
    private Result settling(TokenHome home, Function<TokenHome, Result> attempt) {
        Result result = attempt.apply(home);
        if (result instanceof Result.Claimed earlier) {
            result = claims.settle(earlier, home) instanceof Result.Repeated repeated ? repeated : attempt.apply(home);
        }
        if (result instanceof Result.Claimed) {
            throw RepeatableRequest.inProgress(null);
        }
        return result;
    }

    private TransactionId newId() {
        return new TransactionId(Math.max(clock.millis(), fence.get() + 1), random.nextLong());
    }

    private Result attempt(List<Part> parts, @Nullable TokenHome home, ReadGuards guards) {
        if (guards.ranges().isEmpty() && fitOneEntry(parts)) {
            return writeTogether(parts, home);
        }
        Map<Integer, List<SetWrites>> pieces = new TreeMap<>();
        SetWrites.of(parts)
                .forEach((replicaSetId, writes) -> pieces.put(
                        replicaSetId, isAlone() ? List.of(writes) : writes.pieces(Participants.PIECE_ITEMS)));
        boolean addsChildren = !isAlone() && parts.stream().map(Part::write).anyMatch(SharedLocks::replacesStamp);

        for (int attempt = 1; ; attempt++) {
            TransactionId id = newId();
            Result result = new ShareCommit(participants, finished, id, pieces, home, guards).commit(addsChildren);
            if (!(result instanceof Result.Barred barred)) {
                return result;
            } else if (barred.fence() < id.millis() || attempt == MOST_ATTEMPTS) {
                throw LedgerClient.tookTooLong();
            }
            fence.accumulateAndGet(barred.fence(), Math::max);
        }
    }

    /** A single engine takes a command of any size. */
    private boolean fitOneEntry(List<Part> parts) {
        if (isAlone()) {
            return true;
        }
        int[] sets = parts.stream().mapToInt(Part::replicaSetId).distinct().toArray();
        // Cutting pieces encodes the writes, so the cheap tests come first.
        return sets.length == 1
                && parts.size() <= MOST_OF_ONE_ENTRY
                && SetWrites.of(parts).get(sets[0]).pieces(MOST_OF_ONE_ENTRY).size() == 1;
    }

    /** Writes the items of one replica set with one command, and without locks. */
    private Result writeTogether(List<Part> parts, @Nullable TokenHome home) {
        int only = parts.get(0).replicaSetId();
        WriteTogether write = new WriteTogether(
                newId(), parts.stream().map(Part::write).toList(), home == null ? null : home.request());
        if (home == null || home.replicaSetId() == only) {
            return ledger.apply(only, home == null ? write : home.step(write));
        }
        return claims.write(only, write, home);
    }
}
