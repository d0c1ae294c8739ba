/**
 * What columns and parameters are, as SQL names it.
 *
 * <p>Start at {@link io.partita.planner.values.type.SqlType}.
 */
@NullMarked
package io.partita.planner.values.type;

import org.jspecify.annotations.NullMarked;
