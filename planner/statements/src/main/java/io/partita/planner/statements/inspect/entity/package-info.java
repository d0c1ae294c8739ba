/**
 * Finds the entities of a document table in a sample of its items, and proposes a view for each.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.entity.EntityRows}.
 */
@NullMarked
package io.partita.planner.statements.inspect.entity;

import org.jspecify.annotations.NullMarked;
