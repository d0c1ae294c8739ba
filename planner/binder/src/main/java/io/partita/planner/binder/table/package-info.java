/**
 * The names, indexes and hints of one table, for queries and writes alike.
 *
 * <p>Start at {@link io.partita.planner.binder.table.TableScope}.
 */
@NullMarked
package io.partita.planner.binder.table;

import org.jspecify.annotations.NullMarked;
