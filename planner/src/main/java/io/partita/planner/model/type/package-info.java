/**
 * What columns and parameters are, as SQL names it.
 *
 * <p>Start at {@link io.partita.planner.model.type.SqlType}.
 */
@NullMarked
package io.partita.planner.model.type;

import org.jspecify.annotations.NullMarked;
