/**
 * The functions that the binder and the optimizer put into an expression, and that no statement calls by name.
 *
 * <p>Start at {@link io.partita.planner.values.implicit.DialectFunction}.
 */
@NullMarked
package io.partita.planner.values.implicit;

import org.jspecify.annotations.NullMarked;
