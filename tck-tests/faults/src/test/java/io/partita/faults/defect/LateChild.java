package io.partita.faults.defect;

import io.partita.engine.api.stream.StreamDescription;
import java.util.HashMap;
import java.util.Map;

/** A shard is left out of the first descriptions that should have it, so its parent may end before it is listed. */
public final class LateChild implements Defect {
    private final Map<String, Integer> omissions = new HashMap<>();

    @Override
    public StreamDescription stream(StreamDescription sound) {
        return new StreamDescription(
                sound.id(),
                sound.isEnabled(),
                sound.view(),
                sound.created(),
                sound.key(),
                sound.shards().stream()
                        .filter(shard -> shard.parentId() == null || omissions.merge(shard.id(), 1, Integer::sum) > 3)
                        .toList());
    }
}
