/**
 * Predicates as conditions of the store, with the arguments of one execution filled in.
 *
 * <p>Start at {@link io.partita.planner.execute.access.pushdown.ConditionTranslator}.
 */
@NullMarked
package io.partita.planner.execute.access.pushdown;

import org.jspecify.annotations.NullMarked;
