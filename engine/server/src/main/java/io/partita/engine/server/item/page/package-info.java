/**
 * Query, Scan and the search for vectors.
 *
 * <p>Start at {@link io.partita.engine.server.item.page.QueryOperation}.
 */
@NullMarked
package io.partita.engine.server.item.page;

import org.jspecify.annotations.NullMarked;
