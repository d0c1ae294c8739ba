package io.partita.session.client;

import io.partita.engine.api.session.SessionDialler;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Where the connections of one process to one database get their sessions.
 *
 * @param silence how long a server may leave heartbeats unanswered
 */
public record SessionSource(
        SessionDialler dialler,
        String tablePrefix,
        Duration silence,
        LongSupplier nanoTime,
        DefinitionMark definition) {}
