/**
 * TransactGetItems and TransactWriteItems.
 *
 * <p>Start at {@link io.partita.engine.server.item.transaction.TransactWriteItems}.
 */
@NullMarked
package io.partita.engine.server.item.transaction;

import org.jspecify.annotations.NullMarked;
