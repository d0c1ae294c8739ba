/**
 * How the dialect {@code postgresql} reads text and computes numbers. The binder adds these functions to expressions.
 *
 * <p>Start at {@link io.partita.planner.model.dialect.TypedInput}.
 */
@NullMarked
package io.partita.planner.model.dialect;

import org.jspecify.annotations.NullMarked;
