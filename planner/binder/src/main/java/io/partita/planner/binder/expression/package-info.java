/**
 * Binds expressions to scalars, and converts their operands. A scope supplies the meaning of names.
 *
 * <p>Start at {@link io.partita.planner.binder.expression.ExpressionBinder}.
 */
@NullMarked
package io.partita.planner.binder.expression;

import org.jspecify.annotations.NullMarked;
