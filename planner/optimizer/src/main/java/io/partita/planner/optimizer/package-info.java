/**
 * Turns bound statements into plans: it rewrites the relational tree, orders joins and chooses access paths.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra}.
 */
@NullMarked
package io.partita.planner.optimizer;

import org.jspecify.annotations.NullMarked;
