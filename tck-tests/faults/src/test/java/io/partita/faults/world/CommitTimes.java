package io.partita.faults.world;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The commit times that reads have shown of lists. A list only grows, so a longer one must have a later time. */
final class CommitTimes {

    private final Map<String, NavigableMap<Integer, Long>> byLength = new TreeMap<>();

    /** @param item as the store has it */
    void note(String list, int length, Item item) {
        long time = ItemEncoding.commitTime(item);
        // Writes have no time until the cluster has reached its feature level.
        if (time > 0) {
            byLength.computeIfAbsent(list, unused -> new TreeMap<>()).put(length, time);
        }
    }

    void check() {
        byLength.forEach((list, times) -> times.forEach((length, time) -> {
            Map.Entry<Integer, Long> earlier = times.lowerEntry(length);
            if (earlier != null && earlier.getValue() >= time) {
                throw new AssertionError(
                        "The commit time goes back in the list " + list + "; by its length it is " + times);
            }
        }));
    }
}
