/**
 * Binds expressions to scalars, and converts their operands. A scope supplies the meaning of names.
 *
 * <p>Start at {@link io.partita.planner.bind.expression.ExpressionBinder}.
 */
@NullMarked
package io.partita.planner.bind.expression;

import org.jspecify.annotations.NullMarked;
