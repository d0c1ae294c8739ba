/**
 * The forms in which a Partita server sends items to its own driver, in place of JSON.
 *
 * <p>Start at {@link io.partita.engine.api.answer.CompactAnswer}.
 */
@NullMarked
package io.partita.engine.api.answer;

import org.jspecify.annotations.NullMarked;
