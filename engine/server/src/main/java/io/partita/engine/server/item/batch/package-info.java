/**
 * BatchGetItem and BatchWriteItem.
 *
 * <p>Start at {@link io.partita.engine.server.item.batch.BatchGetItem}.
 */
@NullMarked
package io.partita.engine.server.item.batch;

import org.jspecify.annotations.NullMarked;
