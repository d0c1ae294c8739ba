package io.partita.engine.api.capacity;

import java.time.Instant;

/**
 * A change of units that auto scaling has made.
 *
 * @param cause a sentence for people
 */
public record ScalingActivity(Dimension dimension, Instant time, long from, long to, String cause) {}
