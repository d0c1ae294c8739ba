/**
 * The functions of times and intervals, and the templates by which times and numbers are written and read.
 *
 * <p>Start at {@link io.partita.planner.values.function.time.TimeFunctions}.
 */
@NullMarked
package io.partita.planner.values.function.time;

import org.jspecify.annotations.NullMarked;
