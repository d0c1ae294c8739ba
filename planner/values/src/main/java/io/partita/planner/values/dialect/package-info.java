/**
 * How the dialect {@code postgresql} reads text and computes numbers. The binder adds these functions to expressions.
 *
 * <p>Start at {@link io.partita.planner.values.dialect.TypedInput}.
 */
@NullMarked
package io.partita.planner.values.dialect;

import org.jspecify.annotations.NullMarked;
