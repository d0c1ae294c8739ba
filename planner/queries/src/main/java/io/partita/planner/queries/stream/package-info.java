/**
 * Reads the stream of a table for {@code CHANGES}.
 *
 * <p>Start at {@link io.partita.planner.queries.stream.ChangeTuples}.
 */
@NullMarked
package io.partita.planner.queries.stream;

import org.jspecify.annotations.NullMarked;
