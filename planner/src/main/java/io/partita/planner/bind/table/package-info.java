/**
 * The names, indexes and hints of one table, for queries and writes alike.
 *
 * <p>Start at {@link io.partita.planner.bind.table.TableScope}.
 */
@NullMarked
package io.partita.planner.bind.table;

import org.jspecify.annotations.NullMarked;
