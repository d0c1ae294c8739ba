/**
 * Transactions over several replica sets, by two-phase commit.
 *
 * <p>A transaction within one replica set is one command. Otherwise the coordinator, the node that took the request, has all participants
 * prepare their shares at once, and then finish them. If the coordinator is lost, {@link io.partita.engine.partitions.transaction.ShareRecovery} does the rest.
 *
 * <p>Start at {@link io.partita.engine.partitions.transaction.Coordinator}.
 */
@NullMarked
package io.partita.engine.partitions.transaction;

import org.jspecify.annotations.NullMarked;
