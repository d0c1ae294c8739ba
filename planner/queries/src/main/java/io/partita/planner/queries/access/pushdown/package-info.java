/**
 * Predicates as conditions of the store, with the arguments of one execution filled in.
 *
 * <p>Start at {@link io.partita.planner.queries.access.pushdown.ConditionTranslator}.
 */
@NullMarked
package io.partita.planner.queries.access.pushdown;

import org.jspecify.annotations.NullMarked;
