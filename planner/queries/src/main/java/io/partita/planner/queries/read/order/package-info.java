/**
 * Brings the items of several ranges into one order.
 *
 * <p>Start at {@link io.partita.planner.queries.read.order.MergedItems}.
 */
@NullMarked
package io.partita.planner.queries.read.order;

import org.jspecify.annotations.NullMarked;
