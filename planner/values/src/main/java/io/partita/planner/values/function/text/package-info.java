/**
 * The functions of texts and binaries.
 *
 * <p>Start at {@link io.partita.planner.values.function.text.StringFunctions}.
 */
@NullMarked
package io.partita.planner.values.function.text;

import org.jspecify.annotations.NullMarked;
