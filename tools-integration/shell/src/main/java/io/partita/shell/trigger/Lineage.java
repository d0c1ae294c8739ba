package io.partita.shell.trigger;

import io.partita.engine.api.stream.StreamDescription;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The shards that a stream lists, and those of their parents that have expired. */
record Lineage(Set<String> listed, Set<String> expiredParents) {
    static Lineage of(StreamDescription stream) {
        Set<String> listed =
                stream.shards().stream().map(StreamDescription.Shard::id).collect(Collectors.toSet());
        return new Lineage(
                listed,
                stream.shards().stream()
                        .map(StreamDescription.Shard::parentId)
                        .filter(parent -> parent != null && !listed.contains(parent))
                        .collect(Collectors.toSet()));
    }

    Set<String> all() {
        Set<String> all = new HashSet<>(listed);
        all.addAll(expiredParents);
        return all;
    }

    /**
     * The expired parents that release 0.3.0 has finished. It removed their checkpoints when they expired. So a parent without one was
     * finished, unless the trigger has not begun its child, and was down for so long that an ancestor has left a checkpoint.
     */
    static Set<String> forgottenParents(StreamDescription stream, Set<String> checkpoints) {
        Lineage lineage = of(stream);
        boolean hasGap = !lineage.all().containsAll(checkpoints);
        return stream.shards().stream()
                .filter(child -> !hasGap || checkpoints.contains(child.id()))
                .map(StreamDescription.Shard::parentId)
                .filter(parent -> lineage.expiredParents.contains(parent) && !checkpoints.contains(parent))
                .collect(Collectors.toSet());
    }
}
