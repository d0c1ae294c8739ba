/**
 * Where the statements of a connection run: in its own process, or in a server.
 *
 * <p>Start at {@link io.partita.session.SqlSession}.
 */
@NullMarked
package io.partita.session;

import org.jspecify.annotations.NullMarked;
