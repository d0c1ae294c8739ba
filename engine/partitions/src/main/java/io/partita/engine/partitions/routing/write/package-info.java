/**
 * Writes outside of transactions: a request is checked, becomes a command, and is proposed to the replica set of its item.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.write.ItemWrites}.
 */
@NullMarked
package io.partita.engine.partitions.routing.write;

import org.jspecify.annotations.NullMarked;
