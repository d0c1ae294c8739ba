/**
 * Converts Calcite's tree into Partita's plan, and chooses the order and the method of joins on the way.
 *
 * <p>Start at {@link io.partita.planner.optimize.algebra.conversion.RelationConversion}.
 */
@NullMarked
package io.partita.planner.optimize.algebra.conversion;

import org.jspecify.annotations.NullMarked;
