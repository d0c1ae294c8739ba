package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.LongFunction;

/**
 * What the id of a {@link Snapshot} says, so that every node can read it.
 *
 * @param view random, so that no client can guess that of another
 * @param replicaSetIds the sets that hold a view of it
 */
public record SnapshotId(long view, List<Integer> replicaSetIds) {

    private static final int RADIX = Character.MAX_RADIX;
    private static final int LONGEST = 50_000;

    Snapshot encode() {
        // Long.toUnsignedString makes a BigInteger of half of all numbers.
        long leading = Long.divideUnsigned(view, RADIX);
        StringBuilder id = new StringBuilder(leading == 0 ? "" : Long.toString(leading, RADIX))
                .append(Character.forDigit((int) (view - leading * RADIX), RADIX));
        replicaSetIds.forEach(replicaSetId -> id.append('.').append(Integer.toString(replicaSetId, RADIX)));
        return new Snapshot(id.toString());
    }

    /**
     * Reads the id of a snapshot.
     *
     * @throws StoreException VALIDATION if no store has made it
     */
    public static SnapshotId decode(Snapshot snapshot) {
        String id = snapshot.id().length() > LONGEST ? "" : snapshot.id();
        int end = endOfPart(id, 0);
        try {
            return new SnapshotId(Long.parseUnsignedLong(id, 0, end, RADIX), replicaSetIds(id, end));
        } catch (NumberFormatException malformed) {
            throw StoreException.validation("The id of the snapshot is not one that OpenSnapshot has returned");
        }
    }

    private static List<Integer> replicaSetIds(String id, int firstDot) {
        List<Integer> ids = new ArrayList<>(1);
        for (int dot = firstDot; dot < id.length(); ) {
            int end = endOfPart(id, dot + 1);
            ids.add(Integer.parseUnsignedInt(id, dot + 1, end, RADIX));
            dot = end;
        }
        return ids.size() > 1 ? List.copyOf(new LinkedHashSet<>(ids)) : ids;
    }

    private static int endOfPart(String id, int from) {
        int dot = id.indexOf('.', from);
        return dot < 0 ? id.length() : dot;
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
