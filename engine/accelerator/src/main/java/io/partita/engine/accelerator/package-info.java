/**
 * A cache as a service: a node with a rate limit, alone or in a group.
 *
 * <p>Start at {@link io.partita.engine.accelerator.Accelerator}.
 */
@NullMarked
package io.partita.engine.accelerator;

import org.jspecify.annotations.NullMarked;
