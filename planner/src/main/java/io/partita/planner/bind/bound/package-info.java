/**
 * The result of binding, and the input of the optimizer: statements whose names and types are resolved.
 *
 * <p>Start at {@link io.partita.planner.bind.bound.BoundStatement}.
 */
@NullMarked
package io.partita.planner.bind.bound;

import org.jspecify.annotations.NullMarked;
