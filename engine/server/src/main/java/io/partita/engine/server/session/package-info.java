/**
 * Admits users to SQL sessions, and gives each a store under the user's policies.
 *
 * <p>Start at {@link io.partita.engine.server.session.SessionEntrance}.
 */
@NullMarked
package io.partita.engine.server.session;

import org.jspecify.annotations.NullMarked;
