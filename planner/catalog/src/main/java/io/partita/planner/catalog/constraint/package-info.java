/**
 * What a schema record holds beyond columns: constraints, packed keys, and a change that is under way. It has them as they are stored, with expressions as text, and as they are bound.
 *
 * <p>Start at {@link io.partita.planner.catalog.constraint.TableRules}.
 */
@NullMarked
package io.partita.planner.catalog.constraint;

import org.jspecify.annotations.NullMarked;
