/**
 * From a request on a named table to the partitions that hold it, and back: requests are checked, keys and ranges are
 * made of them, answers of several partitions are put together, and consumed capacity is counted. A request to
 * change a table becomes a change of the catalog.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.RoutedStore}. The packages below this one find tables, count units, write single items,
 * and keep snapshots and drafts.
 */
@NullMarked
package io.partita.engine.partitions.routing;

import org.jspecify.annotations.NullMarked;
