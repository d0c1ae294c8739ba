/**
 * The result of binding, and the input of the optimizer: statements whose names and types are resolved.
 *
 * <p>Start at {@link io.partita.planner.binder.bound.BoundStatement}.
 */
@NullMarked
package io.partita.planner.binder.bound;

import org.jspecify.annotations.NullMarked;
