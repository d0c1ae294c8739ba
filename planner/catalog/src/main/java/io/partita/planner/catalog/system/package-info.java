/**
 * The system catalog: {@code information_schema} and {@code pg_catalog} as views of the schema records, and the functions that read them.
 * It has what clients of PostgreSQL ask for, and stores nothing.
 *
 * <p>Start at {@link io.partita.planner.catalog.system.SystemCatalog}.
 */
@NullMarked
package io.partita.planner.catalog.system;

import org.jspecify.annotations.NullMarked;
