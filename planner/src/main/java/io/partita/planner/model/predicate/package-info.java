/**
 * Simplifies and inspects predicates: which attributes they read, and which parts a store can evaluate.
 *
 * <p>Start at {@link io.partita.planner.model.predicate.PredicateSimplifier}.
 */
@NullMarked
package io.partita.planner.model.predicate;

import org.jspecify.annotations.NullMarked;
