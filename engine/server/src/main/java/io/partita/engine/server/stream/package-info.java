/**
 * The four operations of DynamoDB Streams.
 *
 * <p>Start at {@link io.partita.engine.server.stream.StreamOperations}.
 */
@NullMarked
package io.partita.engine.server.stream;

import org.jspecify.annotations.NullMarked;
