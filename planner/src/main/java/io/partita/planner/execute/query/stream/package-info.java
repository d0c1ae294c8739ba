/**
 * Reads the stream of a table for {@code CHANGES}.
 *
 * <p>Start at {@link io.partita.planner.execute.query.stream.ChangeTuples}.
 */
@NullMarked
package io.partita.planner.execute.query.stream;

import org.jspecify.annotations.NullMarked;
