/**
 * What a named function is declared with, and how it reads its arguments.
 *
 * <p>Start at {@link io.partita.planner.values.function.declaration.NamedFunction}.
 */
@NullMarked
package io.partita.planner.values.function.declaration;

import org.jspecify.annotations.NullMarked;
