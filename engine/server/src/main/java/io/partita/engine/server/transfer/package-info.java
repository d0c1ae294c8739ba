/**
 * Exports of tables to buckets, and imports from them, in the file layout of the service.
 *
 * <p>Start at {@link io.partita.engine.server.transfer.TransferOperations}.
 */
@NullMarked
package io.partita.engine.server.transfer;

import org.jspecify.annotations.NullMarked;
