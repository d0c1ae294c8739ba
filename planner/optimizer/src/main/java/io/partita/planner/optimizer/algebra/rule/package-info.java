/**
 * The rules that rewrite the tree, and move filters into table accesses.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra.rule.Rewrites}.
 */
@NullMarked
package io.partita.planner.optimizer.algebra.rule;

import org.jspecify.annotations.NullMarked;
