/**
 * Transactions of several statements: a store laid over the connection's store, which keeps what statements write until one request
 * commits it, and shows it to the statements that follow.
 *
 * <p>Start at {@link io.partita.planner.writes.transaction.Transaction}.
 */
@NullMarked
package io.partita.planner.writes.transaction;

import org.jspecify.annotations.NullMarked;
