/**
 * The tables that drivers and tools keep for themselves in any store.
 *
 * <p>Start at {@link io.partita.engine.api.system.SystemTable}.
 */
@NullMarked
package io.partita.engine.api.system;

import org.jspecify.annotations.NullMarked;
