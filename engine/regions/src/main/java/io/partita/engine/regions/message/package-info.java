/**
 * The messages between regions.
 *
 * <p>Start at {@link io.partita.engine.regions.message.RegionRequest}.
 */
@NullMarked
package io.partita.engine.regions.message;

import org.jspecify.annotations.NullMarked;
