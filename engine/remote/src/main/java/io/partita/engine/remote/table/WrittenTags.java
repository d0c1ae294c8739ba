package io.partita.engine.remote.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The tags that this client has written lately. Reads of tags are eventually consistent: an endpoint may show the new
 * ones, and then older ones again. Safe to share between threads.
 */
final class WrittenTags {
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<String, List<TagChange>> changes = new HashMap<>();
    private final LongSupplier nanoTime;

    private record TagChange(Map<String, String> before, Map<String, String> after, long time) {
        /** Whether each tag is as before or as after. */
        boolean explains(Map<String, String> shown) {
            return Stream.of(shown, before, after)
                    .flatMap(tags -> tags.keySet().stream())
                    .allMatch(key -> Objects.equals(shown.get(key), before.get(key))
                            || Objects.equals(shown.get(key), after.get(key)));
        }
    }

    WrittenTags(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param table differs between tables that have had the same name */
    synchronized void wrote(String table, Map<String, String> before, Map<String, String> after) {
        changes.computeIfAbsent(table, absent -> new ArrayList<>())
                .add(new TagChange(before, after, nanoTime.getAsLong()));
    }

    /** The tags written last, if those shown are older. Anything else is the change of another client, and stands. */
    synchronized Map<String, String> latest(String table, Map<String, String> shown) {
        long now = nanoTime.getAsLong();
        changes.values().forEach(all -> all.removeIf(change -> now - change.time() > MEMORY_NANOS));
        changes.values().removeIf(List::isEmpty);
        List<TagChange> own = changes.getOrDefault(table, List.of());
        return own.stream().anyMatch(change -> change.explains(shown))
                ? own.get(own.size() - 1).after()
                : shown;
    }
}
