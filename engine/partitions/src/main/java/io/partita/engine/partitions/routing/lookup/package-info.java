/**
 * Where a router gets its catalog, how it finds a table there, and how it follows a partition that has moved.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.lookup.Tables}.
 */
@NullMarked
package io.partita.engine.partitions.routing.lookup;

import org.jspecify.annotations.NullMarked;
