package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.cluster.replicaset.CallerContext.Patience;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks members one after the other, for as long as it may, with a pause when all have been asked. For one thread. */
final class ReplicaSearch {
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(10, 160);

    private final Supplier<List<HostAndPort>> members;
    private final Patience patience;
    private final long begun;
    private int rounds;
    private @Nullable HostAndPort last;
    private int next;
    private int asked;

    /** @param members in the order in which they are asked */
    ReplicaSearch(Supplier<List<HostAndPort>> members, Patience patience) {
        this.members = members;
        this.patience = patience;
        this.begun = patience.nanoTime().getAsLong();
    }

    /**
     * Whom to ask: the one who is preferred, if it is not the one who just failed, or the next member.
     *
     * @throws StoreException UNAVAILABLE if there is nobody
     */
    HostAndPort next(@Nullable HostAndPort preferred) {
        if (preferred != null && !preferred.equals(last)) {
            last = preferred;
            return preferred;
        }
        List<HostAndPort> now = members.get();
        if (now.isEmpty()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node knows no replica of the set");
        }
        last = now.get(next++ % now.size());
        return last;
    }

    /** Whether to go on after a member has failed. Waits a moment when as many have as there are. */
    boolean goesOn() {
        if (patience.nanoTime().getAsLong() - begun > patience.search().toNanos()) {
            return false;
        }
        asked++;
        if (asked > members.get().size()) {
            asked = 0;
            patience.waiting().pause(PAUSE.after(++rounds));
        }
        return true;
    }
}
