/**
 * Locks of rows and tables, and advisory locks: in the queues of Partita's engine, and as leased items of a system table. A commit
 * checks what it depends on, so clocks decide only how long a dead owner is waited for.
 *
 * <p>Start at {@link io.partita.planner.writes.lock.TransactionLocks}.
 */
@NullMarked
package io.partita.planner.writes.lock;

import org.jspecify.annotations.NullMarked;
