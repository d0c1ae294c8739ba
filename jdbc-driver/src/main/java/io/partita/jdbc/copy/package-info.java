/**
 * COPY: rows as PostgreSQL's text or CSV. {@link io.partita.jdbc.copy.CopyLoad} reads them into a table, and
 * {@link io.partita.jdbc.copy.CopyWriter} writes those of a query.
 */
@NullMarked
package io.partita.jdbc.copy;

import org.jspecify.annotations.NullMarked;
