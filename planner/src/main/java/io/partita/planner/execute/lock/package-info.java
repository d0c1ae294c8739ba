/**
 * Row locks of {@code FOR UPDATE} and {@code FOR SHARE}, as leased items of a system table. A commit ends its locks
 * on condition that it still holds them, so clocks decide only how long a dead owner is waited for.
 *
 * <p>Start at {@link io.partita.planner.execute.lock.LockOwner}.
 */
@NullMarked
package io.partita.planner.execute.lock;

import org.jspecify.annotations.NullMarked;
