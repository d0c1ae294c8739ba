/**
 * Brings expressions into the form in which keys can follow them, before any path is chosen.
 *
 * <p>Start at {@link io.partita.planner.optimizer.normal.NormalForm}.
 */
@NullMarked
package io.partita.planner.optimizer.normal;

import org.jspecify.annotations.NullMarked;
