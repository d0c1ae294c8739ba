package io.partita.session.client;

import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.session.SessionDialler;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Where the connections of one process to one database get their sessions.
 *
 * @param silence how long a server may leave heartbeats unanswered
 * @param request the time-out of a request, which bounds that
 */
public record SessionSource(
        SessionDialler dialler, String tablePrefix, Duration silence, Duration request, LongSupplier nanoTime) {
    Duration silence(boolean isOfOnlyNode) {
        return Collections.min(List.of(request, isOfOnlyNode ? Cluster.silenceOfOnlyNode(silence) : silence));
    }
}
