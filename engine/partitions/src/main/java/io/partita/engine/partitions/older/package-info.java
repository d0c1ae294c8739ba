/**
 * Finishes the transactions that release 0.2.0 has left open in its ledger. The fixture is {@code transactions.tgz}.
 *
 * <p>Start at {@link io.partita.engine.partitions.older.LedgerRecovery}.
 */
@NullMarked
package io.partita.engine.partitions.older;

import org.jspecify.annotations.NullMarked;
