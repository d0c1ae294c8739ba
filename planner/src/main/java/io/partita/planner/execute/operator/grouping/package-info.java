/**
 * Rows by groups, and the aggregate functions over them.
 *
 * <p>Start at {@link io.partita.planner.execute.operator.grouping.Grouping}.
 */
@NullMarked
package io.partita.planner.execute.operator.grouping;

import org.jspecify.annotations.NullMarked;
