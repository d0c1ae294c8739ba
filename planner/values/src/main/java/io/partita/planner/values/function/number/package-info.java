/**
 * The functions of numbers and vectors, and random values.
 *
 * <p>Start at {@link io.partita.planner.values.function.number.NumberFunctions}.
 */
@NullMarked
package io.partita.planner.values.function.number;

import org.jspecify.annotations.NullMarked;
