/**
 * Random changes of tables, after which both databases must still give the same rows.
 *
 * <p>Start at {@link io.partita.tck.sql.differential.change.MigrationsTest}.
 */
@NullMarked
package io.partita.tck.sql.differential.change;

import org.jspecify.annotations.NullMarked;
