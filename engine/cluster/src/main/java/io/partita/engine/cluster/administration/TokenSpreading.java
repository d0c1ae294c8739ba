package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the tokens of requests over the replica sets that hold data. After a change, coordinators ask the earlier home of a token too, until
 * the tokens there have expired. For one thread.
 */
final class TokenSpreading {

    /** A set knows a token for ten minutes and twenty seconds after its transaction, which may take a minute itself. */
    private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(12);

    private final Metadata metadata;
    private final ReplicaSets sets;
    private final LongSupplier nanoTime;
    private final Supplier<@Nullable ReplicaSetMembers> surplus;

    /** The epoch whose earlier homes this leader has fenced, and when. The next leader starts to wait again. */
    private int fencedEpoch;

    private long fencedAt;

    /** @param surplus the replica set that is to be retired, or null */
    TokenSpreading(
            Metadata metadata, ReplicaSets sets, LongSupplier nanoTime, Supplier<@Nullable ReplicaSetMembers> surplus) {
        this.metadata = metadata;
        this.sets = sets;
        this.nanoTime = nanoTime;
        this.surplus = surplus;
    }

    /** Returns whether it has changed the homes. */
    boolean step() {
        ClusterState state = metadata.state();
        TokenHomes homes = state.tokenHomes();
        TokenHomes next = homes.earlier().isEmpty() ? spread(state) : haveExpired(homes) ? homes.settled() : homes;
        if (!next.equals(homes)) {
            metadata.change(new MetadataCommand.ChangeTokenHomes(next));
        }
        return !next.equals(homes);
    }

    private TokenHomes spread(ClusterState state) {
        TokenHomes homes = state.tokenHomes();
        if (state.sets().stream().anyMatch(set -> set.state() == ReplicaSetMembers.State.CREATING)) {
            return homes;
        }
        ReplicaSetMembers leaving = surplus.get();
        List<Integer> wanted = state.sets().stream()
                .filter(set -> set.state() == ReplicaSetMembers.State.ACTIVE && !set.equals(leaving))
                .map(ReplicaSetMembers::id)
                .filter(id -> id != ClusterState.METADATA_SET_ID)
                .toList();
        List<Integer> chosen = wanted.isEmpty() ? TokenHomes.INITIAL.current() : wanted;
        return chosen.equals(homes.current()) ? homes : homes.movedTo(chosen);
    }

    /** The question also makes each set refuse coordinators that know only the earlier homes. */
    private boolean haveExpired(TokenHomes homes) {
        if (fencedEpoch == homes.epoch()) {
            return nanoTime.getAsLong() - fencedAt >= EXPIRY_NANOS;
        }
        boolean hasTokens = false;
        for (int replicaSetId : homes.earlier()) {
            hasTokens |= remains(sets, replicaSetId, homes).hasTokens();
        }
        if (hasTokens) {
            fencedEpoch = homes.epoch();
            fencedAt = nanoTime.getAsLong();
        }
        return !hasTokens;
    }

    /** What a replica set still has of transactions. */
    static Result.Remains remains(ReplicaSets sets, int replicaSetId, TokenHomes homes) {
        Command question = new TransactionCommand.InEpoch(homes.epoch(), new TransactionCommand.ReportRemains());
        return (Result.Remains)
                sets.set(replicaSetId).propose(List.of(question)).get(0).get();
    }
}
