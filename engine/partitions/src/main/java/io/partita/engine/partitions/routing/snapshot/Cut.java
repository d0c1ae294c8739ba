package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.request.Snapshot;

/**
 * An open snapshot with its time. Every change of its tables up to that time has been applied, and every later one gets a higher time.
 *
 * @param time in microseconds since 1970
 */
public record Cut(Snapshot snapshot, long time) {}
