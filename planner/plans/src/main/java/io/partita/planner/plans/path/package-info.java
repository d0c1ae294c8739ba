/**
 * The closed list of access paths, their costs, and the key conditions that they are made of.
 *
 * <p>Start at {@link io.partita.planner.plans.path.AccessPath}.
 */
@NullMarked
package io.partita.planner.plans.path;

import org.jspecify.annotations.NullMarked;
