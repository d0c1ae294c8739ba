/**
 * What a request costs in capacity units.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.units.CapacityUnits}.
 */
@NullMarked
package io.partita.engine.partitions.routing.units;

import org.jspecify.annotations.NullMarked;
