/**
 * Binds queries: FROM, select lists, groups, windows, subqueries, set operations and ORDER BY.
 *
 * <p>Start at {@link io.partita.planner.binder.query.QueryBinder}.
 */
@NullMarked
package io.partita.planner.binder.query;

import org.jspecify.annotations.NullMarked;
