/**
 * Simplifies and inspects predicates: which attributes they read, and which parts a store can evaluate.
 *
 * <p>Start at {@link io.partita.planner.values.predicate.PredicateSimplifier}.
 */
@NullMarked
package io.partita.planner.values.predicate;

import org.jspecify.annotations.NullMarked;
