/**
 * Window functions: rows beside the rows around them.
 *
 * <p>Start at {@link io.partita.planner.execute.query.operator.windows.WindowedTuples}.
 */
@NullMarked
package io.partita.planner.execute.query.operator.windows;

import org.jspecify.annotations.NullMarked;
