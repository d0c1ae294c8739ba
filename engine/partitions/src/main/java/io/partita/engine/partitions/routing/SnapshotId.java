package io.partita.engine.partitions.routing;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;

/**
 * What the id of a {@link Snapshot} says, so that every node can read it.
 *
 * @param view random, so that no client can guess that of another
 * @param replicaSetIds the sets that hold a view of it
 */
record SnapshotId(long view, List<Integer> replicaSetIds) {

    private static final int RADIX = Character.MAX_RADIX;
    private static final int LONGEST = 50_000;

    Snapshot encode() {
        StringBuilder id = new StringBuilder(Long.toUnsignedString(view, RADIX));
        replicaSetIds.forEach(replicaSetId -> id.append('.').append(Integer.toString(replicaSetId, RADIX)));
        return new Snapshot(id.toString());
    }

    /** @throws StoreException VALIDATION if no store has made it */
    static SnapshotId decode(Snapshot snapshot) {
        String[] parts = snapshot.id().length() > LONGEST
                ? new String[] {""}
                : snapshot.id().split("\\.", -1);
        try {
            return new SnapshotId(
                    Long.parseUnsignedLong(parts[0], RADIX),
                    Arrays.stream(parts)
                            .skip(1)
                            .map(part -> Integer.parseUnsignedInt(part, RADIX))
                            .distinct()
                            .toList());
        } catch (NumberFormatException malformed) {
            throw StoreException.validation("The id of the snapshot is not one that OpenSnapshot has returned");
        }
    }

    /** Sends a step to its views, and does not wait. A view that does not hear of it ends with its lease, and a pause with its limit. */
    void tell(ReplicaSets sets, LongFunction<ViewStep> step) {
        for (int replicaSetId : replicaSetIds) {
            try {
                Pending<Long> unused = sets.set(replicaSetId).step(step.apply(view));
            } catch (StoreException unknownSet) {
                return;
            }
        }
    }
}
