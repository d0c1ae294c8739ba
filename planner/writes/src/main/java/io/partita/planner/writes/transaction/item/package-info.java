/**
 * What a transaction knows of each item that it has read or written, and what its commit requires of it.
 *
 * <p>Start at {@link io.partita.planner.writes.transaction.item.TrackedItems}.
 */
@NullMarked
package io.partita.planner.writes.transaction.item;

import org.jspecify.annotations.NullMarked;
