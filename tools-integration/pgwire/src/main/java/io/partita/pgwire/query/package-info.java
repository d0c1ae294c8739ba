/**
 * The simple and the extended query protocol, cursors and COPY.
 *
 * <p>Start at {@link io.partita.pgwire.query.QueryLoop}.
 */
@NullMarked
package io.partita.pgwire.query;

import org.jspecify.annotations.NullMarked;
