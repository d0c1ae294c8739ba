/**
 * The rules that rewrite the tree, and move filters into table accesses.
 *
 * <p>Start at {@link io.partita.planner.optimize.algebra.rule.Rewrites}.
 */
@NullMarked
package io.partita.planner.optimize.algebra.rule;

import org.jspecify.annotations.NullMarked;
