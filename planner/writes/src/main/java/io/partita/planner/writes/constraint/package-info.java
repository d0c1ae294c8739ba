/**
 * Enforces UNIQUE, FOREIGN KEY and CHECK, and maintains packed keys, in the transaction of a write. It works on any store that has transactions.
 *
 * <p>Start at {@link io.partita.planner.writes.constraint.ConstrainedWrites}.
 */
@NullMarked
package io.partita.planner.writes.constraint;

import org.jspecify.annotations.NullMarked;
