/**
 * What is particular to sessions in a server: round trips, lost connections, policies and bounds.
 *
 * <p>Start at {@link io.partita.tck.sql.session.SessionsTest}.
 */
@NullMarked
package io.partita.tck.sql.session;

import org.jspecify.annotations.NullMarked;
