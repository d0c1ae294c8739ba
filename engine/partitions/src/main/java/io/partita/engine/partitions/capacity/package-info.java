/**
 * Meters and throttles the requests of clients, and adapts units and partitions to their use.
 *
 * <p>Start at {@link io.partita.engine.partitions.capacity.CapacityStore}.
 */
@NullMarked
package io.partita.engine.partitions.capacity;

import org.jspecify.annotations.NullMarked;
