/**
 * The syntax tree of a SQL statement becomes a bound statement: names, paths, parameters, literals and types.
 *
 * <p>Start at {@link io.partita.planner.binder.StatementBinder}.
 */
@NullMarked
package io.partita.planner.binder;

import org.jspecify.annotations.NullMarked;
