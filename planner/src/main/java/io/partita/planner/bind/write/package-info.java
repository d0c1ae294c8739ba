/**
 * Binds INSERT, UPDATE and DELETE.
 *
 * <p>Start at {@link io.partita.planner.bind.write.UpdateBinder}.
 */
@NullMarked
package io.partita.planner.bind.write;

import org.jspecify.annotations.NullMarked;
