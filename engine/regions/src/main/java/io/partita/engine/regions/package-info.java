/**
 * Global tables: each region sends its changes to the others, and the last writer wins.
 *
 * <p>Start at {@link io.partita.engine.regions.RegionalStore}.
 */
@NullMarked
package io.partita.engine.regions;

import org.jspecify.annotations.NullMarked;
