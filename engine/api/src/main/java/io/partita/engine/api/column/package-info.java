/**
 * Values of many rows as arrays of longs, for the filter of a page and for reports. A loop over longs covers the usual values, and leaves every other
 * one to the code that evaluates a single row.
 *
 * <p>Start at {@link io.partita.engine.api.column.ValueVector}.
 */
@NullMarked
package io.partita.engine.api.column;

import org.jspecify.annotations.NullMarked;
