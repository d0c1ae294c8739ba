/**
 * What the sessions of a process do, which locks they have, and what their statements have cost.
 *
 * <p>Start at {@link io.partita.session.registry.SessionRegistry}.
 */
@NullMarked
package io.partita.session.registry;

import org.jspecify.annotations.NullMarked;
