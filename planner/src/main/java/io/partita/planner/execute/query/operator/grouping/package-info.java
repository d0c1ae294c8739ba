/**
 * Rows by groups, and the aggregate functions over them.
 *
 * <p>Start at {@link io.partita.planner.execute.query.operator.grouping.Grouping}.
 */
@NullMarked
package io.partita.planner.execute.query.operator.grouping;

import org.jspecify.annotations.NullMarked;
