package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Notices that the machine of a leader has been saturated for long, while a node outside its replica set has had room. For one thread. */
public final class Saturation {

    private static final int SATURATED_PERCENT = 85;
    private static final int ROOMY_PERCENT = 50;

    /** Most loads and migrations are over sooner. */
    private static final long LASTING_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** A shorter relief does not count. */
    private static final long RELIEF_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final IntFunction<@Nullable ClusterNode> leaders;
    private final Function<String, Optional<Integer>> percents;
    private final LongSupplier nanoTime;
    private final Map<Integer, Spell> spells = new HashMap<>();

    private record Spell(long first, long last) {}

    /** @param percents how busy the processors of a node are, if it has said so lately */
    public Saturation(
            IntFunction<@Nullable ClusterNode> leaders,
            Function<String, Optional<Integer>> percents,
            LongSupplier nanoTime) {
        this.leaders = leaders;
        this.percents = percents;
        this.nanoTime = nanoTime;
    }

    /** Looks at a replica set. After it has returned true, it begins to wait anew. */
    boolean hasLasted(ClusterState state, ReplicaSetMembers set) {
        ClusterNode leader = leaders.apply(set.id());
        if (leader == null
                || percents.apply(leader.id()).orElse(0) < SATURATED_PERCENT
                || !hasRoomOutside(state, set)) {
            return false;
        }
        long now = nanoTime.getAsLong();
        Spell spell = spells.merge(
                set.id(),
                new Spell(now, now),
                (old, next) -> now - old.last() > RELIEF_NANOS ? next : new Spell(old.first(), now));
        return now - spell.first() >= LASTING_NANOS && spells.remove(set.id(), spell);
    }

    /** The members apply every write anyway, and a spread table would only add to their work. */
    private boolean hasRoomOutside(ClusterState state, ReplicaSetMembers set) {
        return state.nodes().stream()
                .filter(node -> node.canHost() && !set.nodes().contains(node.id()))
                .anyMatch(node -> percents.apply(node.id())
                        .filter(percent -> percent <= ROOMY_PERCENT)
                        .isPresent());
    }
}
