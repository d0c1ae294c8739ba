/**
 * Random statements over random tables, executed here and by another database, which must give the same rows: H2 in
 * every build, and PostgreSQL in CI. What differs is made small before it is reported.
 *
 * <p>Start at {@link io.partita.tck.sql.differential.DifferentialTest}.
 */
@NullMarked
package io.partita.tck.sql.differential;

import org.jspecify.annotations.NullMarked;
