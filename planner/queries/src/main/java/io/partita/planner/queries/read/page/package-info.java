/**
 * Fetches the pages of queries and scans, ahead of their reader and in parallel.
 *
 * <p>Start at {@link io.partita.planner.queries.read.page.PageStream}.
 */
@NullMarked
package io.partita.planner.queries.read.page;

import org.jspecify.annotations.NullMarked;
