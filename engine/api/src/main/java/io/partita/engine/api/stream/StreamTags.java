package io.partita.engine.api.stream;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The tags of streams. The catalog keeps them among the tags of their table, under a prefix that no client may use.
 */
public final class StreamTags {
    private static final String PREFIX = "aws:stream/";

    private StreamTags() {}

    /** The tags of a stream, out of the stored tags of its table. */
    public static Map<String, String> of(StreamId stream, Map<String, String> stored) {
        String prefix = prefix(stream);
        Map<String, String> tags = new LinkedHashMap<>();
        stored.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                tags.put(key.substring(prefix.length()), value);
            }
        });
        return tags;
    }

    /** The tags of the table itself. */
    public static Map<String, String> without(Map<String, String> stored) {
        Map<String, String> tags = new LinkedHashMap<>(stored);
        tags.keySet().removeIf(key -> key.startsWith(PREFIX));
        return tags;
    }

    /** The tags of a stream as its table stores them. */
    public static Map<String, String> stored(StreamId stream, Map<String, String> tags) {
        Map<String, String> stored = new LinkedHashMap<>();
        tags.forEach((key, value) -> stored.put(prefix(stream) + key, value));
        return stored;
    }

    public static boolean areAmong(Map<String, String> stored) {
        return stored.keySet().stream().anyMatch(key -> key.startsWith(PREFIX));
    }

    private static String prefix(StreamId stream) {
        return PREFIX + stream.label() + "/";
    }
}
