/**
 * COPY: rows as PostgreSQL's text or CSV, into a table and out of a query.
 *
 * <p>Start at {@link CopyLoad}.
 */
@NullMarked
package io.partita.jdbc.copy;

import org.jspecify.annotations.NullMarked;
