/**
 * Binds INSERT, UPDATE and DELETE.
 *
 * <p>Start at {@link io.partita.planner.binder.write.UpdateBinder}.
 */
@NullMarked
package io.partita.planner.binder.write;

import org.jspecify.annotations.NullMarked;
