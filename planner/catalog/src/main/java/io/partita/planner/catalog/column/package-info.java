/**
 * What the attributes of a table take from a write in SQL: values are converted to the declared type, and lengths, ranges
 * and NOT NULL are kept.
 *
 * <p>Start at {@link io.partita.planner.catalog.column.ColumnRules}.
 */
@NullMarked
package io.partita.planner.catalog.column;

import org.jspecify.annotations.NullMarked;
