/**
 * The changes of tables as streams, shaped like the operations of DynamoDB Streams.
 *
 * <p>Start at {@link io.partita.engine.api.stream.Streams}.
 */
@NullMarked
package io.partita.engine.api.stream;

import org.jspecify.annotations.NullMarked;
