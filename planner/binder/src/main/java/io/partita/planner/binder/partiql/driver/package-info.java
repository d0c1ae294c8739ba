/**
 * The driver's dialect {@code partiql}: bound statements become plans, with hints and with the types of columns and
 * parameters.
 *
 * <p>Start at {@link io.partita.planner.binder.partiql.driver.PartiqlPlanner}.
 */
@NullMarked
package io.partita.planner.binder.partiql.driver;

import org.jspecify.annotations.NullMarked;
