/**
 * Application Auto Scaling for the tables of this server, and Partita's own requests about capacity.
 *
 * <p>Start at {@link io.partita.engine.server.scaling.ScalingOperations}.
 */
@NullMarked
package io.partita.engine.server.scaling;

import org.jspecify.annotations.NullMarked;
