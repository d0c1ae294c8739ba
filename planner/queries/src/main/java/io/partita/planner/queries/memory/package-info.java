/**
 * What rows take on the heap, and a packed form that takes less.
 *
 * <p>Start at {@link io.partita.planner.queries.memory.HeapSize}.
 */
@NullMarked
package io.partita.planner.queries.memory;

import org.jspecify.annotations.NullMarked;
