/**
 * What a session decides, and what one execution of a statement carries.
 *
 * <p>Start at {@link io.partita.planner.values.session.Execution}.
 */
@NullMarked
package io.partita.planner.values.session;

import org.jspecify.annotations.NullMarked;
