/**
 * Window functions: rows beside the rows around them.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.windows.WindowedTuples}.
 */
@NullMarked
package io.partita.planner.queries.operator.windows;

import org.jspecify.annotations.NullMarked;
