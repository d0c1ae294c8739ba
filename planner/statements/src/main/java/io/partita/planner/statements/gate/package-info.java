/**
 * Keeps the rules of tables for the writes that no query layer has planned: those of the protocol, of old drivers, and of expiry.
 *
 * <p>Start at {@link io.partita.planner.statements.gate.RulesGate}.
 */
@NullMarked
package io.partita.planner.statements.gate;

import org.jspecify.annotations.NullMarked;
