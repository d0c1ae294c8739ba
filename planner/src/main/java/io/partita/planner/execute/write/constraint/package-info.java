/**
 * Enforces UNIQUE, FOREIGN KEY and CHECK, and maintains packed keys, in the transaction of a write. It works on any store that has transactions.
 *
 * <p>Start at {@link io.partita.planner.execute.write.constraint.ConstrainedWrites}.
 */
@NullMarked
package io.partita.planner.execute.write.constraint;

import org.jspecify.annotations.NullMarked;
