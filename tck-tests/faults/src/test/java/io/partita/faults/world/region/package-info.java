/**
 * Several simulated clusters that are the regions of global tables.
 *
 * <p>Start at {@link io.partita.faults.world.region.RegionWorld}.
 */
@NullMarked
package io.partita.faults.world.region;

import org.jspecify.annotations.NullMarked;
