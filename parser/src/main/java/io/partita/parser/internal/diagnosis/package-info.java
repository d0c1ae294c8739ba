/**
 * Runs the grammar, and says what is wrong with a text that it refuses.
 *
 * <p>Start at {@link io.partita.parser.internal.diagnosis.Grammar}.
 */
@NullMarked
package io.partita.parser.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
