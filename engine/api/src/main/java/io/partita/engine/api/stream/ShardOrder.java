package io.partita.engine.api.stream;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which shards of a stream may be read: each after its parent has been read to its end. For one thread. */
public final class ShardOrder {
    /** Amazon may list the children of a shard some seconds after its end, and one child after the other. */
    private static final int ROUNDS_WITHOUT_CHILD = 4;

    private static final int ROUNDS_OF_A_DESCRIPTION = 40;

    private final Set<String> begun = new HashSet<>();
    private final Set<String> finished = new HashSet<>();

    /** The shards that may be read now, and were not returned before. */
    public List<StreamDescription.Shard> next(StreamDescription stream) {
        Set<String> listed =
                stream.shards().stream().map(StreamDescription.Shard::id).collect(Collectors.toSet());
        finished.stream().filter(id -> !listed.contains(id)).forEach(begun::remove);
        finished.retainAll(listed);
        List<StreamDescription.Shard> ready = new ArrayList<>();
        for (StreamDescription.Shard shard : stream.shards()) {
            boolean waits = listed.contains(shard.parentId()) && !finished.contains(shard.parentId());
            if (!waits && begun.add(shard.id())) {
                ready.add(shard);
            }
        }
        return ready;
    }

    /** Notes that a shard has been read to its end, or is not to be read. */
    public void finish(String shardId) {
        begun.add(shardId);
        finished.add(shardId);
    }

    /** Passes over the closed shards, for a reader that begins now. */
    public void skipClosed(StreamDescription stream) {
        stream.shards().stream().filter(shard -> !shard.isOpen()).forEach(shard -> finish(shard.id()));
    }

    /** Whether a shard has ended whose successor the stream does not list yet. */
    public boolean awaitsChild(StreamDescription stream) {
        Set<String> childless = new HashSet<>(finished);
        stream.shards().forEach(shard -> childless.remove(shard.parentId()));
        return stream.isEnabled() && !childless.isEmpty();
    }

    /** Whether a follower should describe the stream again, after so many rounds of about {@link ShardCursor#AMAZON_PAUSE}. */
    public boolean isOutdated(StreamDescription stream, int rounds) {
        return rounds >= ROUNDS_OF_A_DESCRIPTION || (rounds >= ROUNDS_WITHOUT_CHILD && awaitsChild(stream));
    }

    /** Whether nothing is left of a stream, and nothing can come. */
    public boolean isOver(StreamDescription stream) {
        return !stream.isEnabled() && stream.shards().stream().allMatch(shard -> finished.contains(shard.id()));
    }
}
