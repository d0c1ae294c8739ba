/**
 * How long to wait: between attempts, and to keep a rate.
 *
 * <p>Start at {@link io.partita.engine.api.pace.GrowingPause}.
 */
@NullMarked
package io.partita.engine.api.pace;

import org.jspecify.annotations.NullMarked;
