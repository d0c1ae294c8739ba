/**
 * The keys of tables and indexes, and how their columns are stored.
 *
 * <p>Start at {@link io.partita.planner.binder.definition.index.IndexBinder}.
 */
@NullMarked
package io.partita.planner.binder.definition.index;

import org.jspecify.annotations.NullMarked;
