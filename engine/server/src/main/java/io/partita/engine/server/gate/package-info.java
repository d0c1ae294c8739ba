/**
 * Sends writes through the gate if their clients know nothing of the rules of their tables.
 *
 * <p>Start at {@link io.partita.engine.server.gate.GatedStore}.
 */
@NullMarked
package io.partita.engine.server.gate;

import org.jspecify.annotations.NullMarked;
