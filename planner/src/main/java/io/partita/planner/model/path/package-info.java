/**
 * The closed list of access paths, their costs, and the key conditions that they are made of.
 *
 * <p>Start at {@link io.partita.planner.model.path.AccessPath}.
 */
@NullMarked
package io.partita.planner.model.path;

import org.jspecify.annotations.NullMarked;
