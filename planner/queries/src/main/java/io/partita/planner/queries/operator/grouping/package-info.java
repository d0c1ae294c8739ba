/**
 * Rows by groups, and the aggregate functions over them.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.grouping.Grouping}.
 */
@NullMarked
package io.partita.planner.queries.operator.grouping;

import org.jspecify.annotations.NullMarked;
