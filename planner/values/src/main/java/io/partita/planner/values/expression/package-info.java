/**
 * Expressions over one row, bound and ready to evaluate; the one home of the language's semantics.
 *
 * <p>Start at {@link io.partita.planner.values.expression.Scalar}.
 */
@NullMarked
package io.partita.planner.values.expression;

import org.jspecify.annotations.NullMarked;
