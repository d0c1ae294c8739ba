/** Finds the items of one replica whose vectors are nearest to a given one: exactly, or in a graph that is derived from the items.
 *
 * <p>Start at {@link io.partita.engine.vectors.DerivedGraphs}. */
@NullMarked
package io.partita.engine.vectors;

import org.jspecify.annotations.NullMarked;
