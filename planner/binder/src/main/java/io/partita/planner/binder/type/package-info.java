/**
 * Resolves the name of a type, with its length or precision.
 *
 * <p>Start at {@link io.partita.planner.binder.type.ResolvedType}.
 */
@NullMarked
package io.partita.planner.binder.type;

import org.jspecify.annotations.NullMarked;
