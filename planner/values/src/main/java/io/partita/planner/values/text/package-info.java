/**
 * How values are spelt as text, and how they are read from it.
 *
 * <p>Start at {@link io.partita.planner.values.text.TemporalParser}.
 */
@NullMarked
package io.partita.planner.values.text;

import org.jspecify.annotations.NullMarked;
