/**
 * What a session decides, and what one execution of a statement carries.
 *
 * <p>Start at {@link io.partita.planner.model.session.Execution}.
 */
@NullMarked
package io.partita.planner.model.session;

import org.jspecify.annotations.NullMarked;
