/**
 * Applies the steps of transactions, and keeps their ledger and request tokens.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.transactions.TransactionWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.transactions;

import org.jspecify.annotations.NullMarked;
