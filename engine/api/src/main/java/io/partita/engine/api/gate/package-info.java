/**
 * The gate through which Partita's engine sends the writes of clients that know nothing of a table's rules.
 *
 * <p>Start at {@link io.partita.engine.api.gate.Gate}.
 */
@NullMarked
package io.partita.engine.api.gate;

import org.jspecify.annotations.NullMarked;
