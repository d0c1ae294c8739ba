package io.partita.session.client;

import io.partita.engine.api.session.SessionDialler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Where the connections of one process to one database get their sessions.
 *
 * @param silence how long a server may leave heartbeats unanswered
 * @param definition the mark of their last definition. A node that does not know the mark forgets its catalog, so that all these
 *     connections see a change at once
 */
public record SessionSource(
        SessionDialler dialler, String tablePrefix, Duration silence, LongSupplier nanoTime, AtomicLong definition) {}
