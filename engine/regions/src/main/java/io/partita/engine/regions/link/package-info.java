/**
 * Sends the items and changes of a table to one other region.
 *
 * <p>Start at {@link io.partita.engine.regions.link.RegionLink}.
 */
@NullMarked
package io.partita.engine.regions.link;

import org.jspecify.annotations.NullMarked;
