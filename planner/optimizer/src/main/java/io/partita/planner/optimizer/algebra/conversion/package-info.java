/**
 * Converts Calcite's tree into Partita's plan, and chooses the order and the method of joins on the way.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra.conversion.RelationConversion}.
 */
@NullMarked
package io.partita.planner.optimizer.algebra.conversion;

import org.jspecify.annotations.NullMarked;
