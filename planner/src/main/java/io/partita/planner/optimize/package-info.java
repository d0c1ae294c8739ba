/**
 * Turns bound statements into plans: it rewrites the relational tree, orders joins and chooses access paths.
 *
 * <p>Start at {@link io.partita.planner.optimize.algebra}.
 */
@NullMarked
package io.partita.planner.optimize;

import org.jspecify.annotations.NullMarked;
