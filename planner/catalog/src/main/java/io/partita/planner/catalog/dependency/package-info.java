/**
 * Says which tables and views own or use an object of a database. The graph is derived from their definitions and is not stored, so it
 * also holds for what older drivers have defined.
 *
 * <p>Start at {@link io.partita.planner.catalog.dependency.Dependencies}.
 */
@NullMarked
package io.partita.planner.catalog.dependency;

import org.jspecify.annotations.NullMarked;
