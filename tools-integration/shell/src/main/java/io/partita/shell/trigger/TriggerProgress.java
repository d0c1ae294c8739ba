package io.partita.shell.trigger;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.stream.StreamId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the item of a trigger says beside its lease.
 *
 * @param label of the stream that it reads; null before its first run
 * @param since the time from which it reads shards that have no checkpoint; 1970 for all their changes
 * @param generation is part of the ids of its checkpoints, so that deleting this item voids them. Release 0.3.0 has none
 * @param inherited the checkpoints that release 0.3.0 has written into this item, by shard
 * @param isOver whether the stream is off and all its changes are delivered
 */
record TriggerProgress(
        @Nullable String label,
        Instant since,
        @Nullable String generation,
        Map<String, String> inherited,
        boolean isOver) {
    private static final String LABEL = "stream";
    private static final String SINCE = "since";
    private static final String GENERATION = "generation";
    private static final String SHARDS = "shards";

    /** Holds the label of the stream that is over. */
    private static final String FINISHED = "finished";

    static TriggerProgress of(Item item) {
        Map<String, String> shards = new HashMap<>();
        if (item.get(SHARDS) instanceof MapValue all) {
            all.entries()
                    .forEach(
                            (shard, value) -> shards.put(shard, value instanceof StringValue text ? text.value() : ""));
        }
        String label = OwnedItem.text(item, LABEL);
        String generation = OwnedItem.text(item, GENERATION);
        boolean isOver = generation == null
                ? !shards.isEmpty() && shards.values().stream().allMatch(Checkpoints.END::equals)
                : label != null && label.equals(OwnedItem.text(item, FINISHED));
        return new TriggerProgress(label, OwnedItem.time(item, SINCE), generation, shards, isOver);
    }

    /** The start of a new generation. */
    static TriggerProgress beginning(StreamId stream, Instant since, Map<String, String> inherited) {
        return new TriggerProgress(stream.label(), since, UUID.randomUUID().toString(), inherited, false);
    }

    TriggerProgress finished() {
        return new TriggerProgress(label, since, generation, inherited, true);
    }

    /** Without the inherited checkpoints of any other shards. */
    TriggerProgress retaining(Set<String> shards) {
        Map<String, String> kept = new HashMap<>(inherited);
        kept.keySet().retainAll(shards);
        return new TriggerProgress(label, since, generation, kept, isOver);
    }

    void saveIn(OwnedItem item) {
        Map<String, AttributeValue> shards = new HashMap<>();
        inherited.forEach((shard, number) -> shards.put(shard, AttributeValue.of(number)));
        item.write(
                OwnedItem.set(LABEL, AttributeValue.of(Objects.requireNonNull(label))),
                OwnedItem.set(SINCE, AttributeValue.of(since.toEpochMilli())),
                OwnedItem.set(GENERATION, AttributeValue.of(Objects.requireNonNull(generation))),
                OwnedItem.set(SHARDS, AttributeValue.of(shards)),
                OwnedItem.set(FINISHED, isOver ? AttributeValue.of(label) : AttributeValue.nullValue()));
    }
}
