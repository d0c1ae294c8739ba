package io.partita.engine.api.stream;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which shards of a stream may be read: each after its parent has been read to its end. For one thread. */
public final class ShardOrder {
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

    /** Whether nothing is left of a stream, and nothing can come. */
    public boolean isOver(StreamDescription stream) {
        return !stream.isEnabled() && stream.shards().stream().allMatch(shard -> finished.contains(shard.id()));
    }
}
