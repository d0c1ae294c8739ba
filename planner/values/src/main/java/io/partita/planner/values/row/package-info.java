/**
 * The rows that expressions read, their hidden attributes, and the order and the packed form of their values.
 *
 * <p>Start at {@link io.partita.planner.values.row.Row}.
 */
@NullMarked
package io.partita.planner.values.row;

import org.jspecify.annotations.NullMarked;
