/**
 * One table or view as statements see it: its columns, keys and names, and the text that defines it.
 *
 * <p>Start at {@link io.partita.planner.catalog.table.SqlTable}.
 */
@NullMarked
package io.partita.planner.catalog.table;

import org.jspecify.annotations.NullMarked;
