/**
 * What rows take on the heap, and a packed form that takes less.
 *
 * <p>Start at {@link io.partita.planner.execute.query.memory.HeapSize}.
 */
@NullMarked
package io.partita.planner.execute.query.memory;

import org.jspecify.annotations.NullMarked;
