package io.partita.planner.values.session;

import java.time.Duration;

/**
 * How long a statement waits for the capacity of a table while it makes no progress.
 *
 * @param ofSingle for its first request, if that is about one item or one key. A store behind an endpoint has repeated such a request already
 * @param ofMany for scans, batches, and all later requests
 */
public record ThrottleOptions(Duration ofSingle, Duration ofMany) {
    public static final ThrottleOptions DEFAULT = new ThrottleOptions(Duration.ZERO, Duration.ofMinutes(5));
}
