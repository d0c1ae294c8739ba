/**
 * Regular expressions, which run in linear time and can be stopped.
 *
 * <p>Start at {@link io.partita.planner.values.function.pattern.Patterns}.
 */
@NullMarked
package io.partita.planner.values.function.pattern;

import org.jspecify.annotations.NullMarked;
