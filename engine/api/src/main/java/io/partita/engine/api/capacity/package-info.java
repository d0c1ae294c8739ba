/**
 * The capacity of tables and global indexes: its limits, its auto scaling, and its use.
 *
 * <p>Start at {@link io.partita.engine.api.capacity.CapacitySettings}.
 */
@NullMarked
package io.partita.engine.api.capacity;

import org.jspecify.annotations.NullMarked;
