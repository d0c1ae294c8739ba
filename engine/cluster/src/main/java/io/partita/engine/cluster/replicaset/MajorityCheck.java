package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells an election, which is worth waiting for, from a replica set that cannot elect a leader because most of its
 * nodes are gone. Safe for any number of threads.
 */
final class MajorityCheck {
    /** How long a request looks for a leader before the members are counted, and how long a count is remembered. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Fewer members are the contacts of a node that joins, or a set that has no replica to spare. */
    private static final int FEWEST_MEMBERS = 3;

    private final int replicaSetId;
    private final Supplier<List<HostAndPort>> members;
    private final CallerContext caller;
    private volatile @Nullable MajorityCount last;

    private record MajorityCount(long time, boolean hasMajority) {}

    MajorityCheck(int replicaSetId, Supplier<List<HostAndPort>> members, CallerContext caller) {
        this.replicaSetId = replicaSetId;
        this.members = members;
        this.caller = caller;
    }

    /**
     * Called after each failed attempt to reach the leader.
     *
     * @param begun when the first attempt began
     * @throws StoreException UNAVAILABLE if no majority of the members can be reached now
     */
    void require(long begun) {
        long now = now();
        MajorityCount known = last;
        boolean isDue = (known != null && now - known.time() < PERIOD_NANOS)
                ? !known.hasMajority()
                : now - begun >= PERIOD_NANOS;
        List<HostAndPort> all = members.get();
        if (!isDue || all.size() < FEWEST_MEMBERS) {
            return;
        }
        List<String> gone = unreachable(all);
        boolean hasMajority = 2 * gone.size() < all.size();
        last = new MajorityCount(now(), hasMajority);
        if (!hasMajority) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "Replica set " + replicaSetId + " has no majority: this node cannot reach " + gone.size()
                            + " of its "
                            + all.size() + " nodes (" + String.join(", ", gone)
                            + "). Start them, or repair the network to them. They also refuse a node that lacks the cluster's credentials or certificates. The log of this node has the cause for each");
        }
    }

    long now() {
        return caller.patience().nanoTime().getAsLong();
    }

    /** Greets all members at once, until their answers decide. The messenger tells a slow node from a silent one. */
    private List<String> unreachable(List<HostAndPort> all) {
        byte[] greeting = ReplicaSetRequestEncoding.encode(new ReplicaSetRequest.Leader(replicaSetId));
        List<String> gone = new CopyOnWriteArrayList<>();
        AtomicInteger reached = new AtomicInteger();
        CompletableFuture<Boolean> decided = new CompletableFuture<>();
        for (HostAndPort member : all) {
            Pending<Boolean> answered = member.equals(caller.address())
                    ? Pending.of(true)
                    : caller.messenger()
                            .send(member, greeting, caller.patience().request())
                            .map(answer -> true)
                            .recover(failure -> false);
            answered.onEnd(() -> {
                if (answered.get()) {
                    reached.incrementAndGet();
                } else {
                    gone.add(member.toString());
                }
                if (2 * reached.get() > all.size() || 2 * gone.size() >= all.size()) {
                    decided.complete(true);
                }
            });
        }
        caller.patience().waiting().await(Pending.from(decided));
        return gone.stream().sorted().toList();
    }
}
