/**
 * A cache of items and pages in front of any store. Writes go through it, and it follows the streams of tables.
 *
 * <p>Start at {@link io.partita.engine.cache.Cache}.
 */
@NullMarked
package io.partita.engine.cache;

import org.jspecify.annotations.NullMarked;
