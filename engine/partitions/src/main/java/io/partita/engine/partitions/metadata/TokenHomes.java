package io.partita.engine.partitions.metadata;

import io.partita.engine.api.table.DatabaseHome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replica sets that keep the tokens of requests. The hash of a token chooses its home among them.
 *
 * @param epoch counts how often they have changed
 * @param earlier those of the epoch before, while they may still have tokens that have not expired; otherwise empty
 */
public record TokenHomes(int epoch, List<Integer> current, List<Integer> earlier) {

    /** All tokens lie in the metadata set. */
    public static final TokenHomes INITIAL = new TokenHomes(0, List.of(ClusterState.METADATA_SET_ID), List.of());

    public TokenHomes {
        current = List.copyOf(current);
        earlier = List.copyOf(earlier);
        if (current.isEmpty()) {
            throw new IllegalArgumentException("tokens have no home");
        }
    }

    public int of(String token) {
        return choose(current, token);
    }

    /** Another replica set that has to be asked about a token first, or null. */
    public @Nullable Integer earlierOf(String token) {
        return earlier.isEmpty() || choose(earlier, token) == of(token) ? null : choose(earlier, token);
    }

    private static int choose(List<Integer> homes, String token) {
        return homes.get(DatabaseHome.positionOf(token, homes.size()));
    }

    /** Whether a replica set has to stay for its tokens. */
    public boolean needs(int replicaSetId) {
        return current.contains(replicaSetId) || earlier.contains(replicaSetId);
    }

    /** The next epoch. */
    public TokenHomes movedTo(List<Integer> homes) {
        return new TokenHomes(epoch + 1, homes, current);
    }

    /** After the tokens of the earlier homes have expired. */
    public TokenHomes settled() {
        return new TokenHomes(epoch, current, List.of());
    }

    /** Whether other homes are the next step after these. */
    public boolean precedes(TokenHomes next) {
        return next.equals(earlier.isEmpty() ? movedTo(next.current) : settled());
    }
}
