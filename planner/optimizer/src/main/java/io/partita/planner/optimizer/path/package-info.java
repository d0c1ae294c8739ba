/**
 * Chooses the cheapest access path. It works on bound predicates alone, so that reads and writes share it.
 *
 * <p>Start at {@link io.partita.planner.optimizer.path.AccessPathChooser}.
 */
@NullMarked
package io.partita.planner.optimizer.path;

import org.jspecify.annotations.NullMarked;
