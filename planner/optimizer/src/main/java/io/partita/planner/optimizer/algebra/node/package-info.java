/**
 * Partita's nodes, operators and types in Calcite's tree, and the translation of scalars into it and back.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra.node.ItemsRel}.
 */
@NullMarked
package io.partita.planner.optimizer.algebra.node;

import org.jspecify.annotations.NullMarked;
