package io.partita.engine.cache;

import java.time.Duration;

/**
 * The bounds of a cache.
 *
 * @param maxBytes the heap that items and pages take together, with their keys
 * @param itemTime how long an item, or its absence, is kept; zero keeps none
 * @param queryTime how long a page of a query or scan is kept; zero keeps none
 * @param followsStreams whether it reads the streams of its tables, to learn of the writes of other clients
 */
public record CacheOptions(long maxBytes, Duration itemTime, Duration queryTime, boolean followsStreams) {
    public static final CacheOptions DEFAULT =
            new CacheOptions(64_000_000, Duration.ofMinutes(5), Duration.ofMinutes(5), true);

    long longestNanos() {
        return Math.max(itemTime.toNanos(), queryTime.toNanos());
    }
}
