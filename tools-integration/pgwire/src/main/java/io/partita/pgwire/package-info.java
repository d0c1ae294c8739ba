/**
 * PostgreSQL's protocol 3 in front of a server or any other database: the listener, and the life of its connections.
 *
 * <p>Start at {@link io.partita.pgwire.PostgresqlListener}.
 */
@NullMarked
package io.partita.pgwire;

import org.jspecify.annotations.NullMarked;
