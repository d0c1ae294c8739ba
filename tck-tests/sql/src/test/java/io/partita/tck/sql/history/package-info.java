/**
 * Histories in which one client is paused within a statement while another one works, in virtual time and over real sockets.
 *
 * <p>Start at {@link io.partita.tck.sql.history.World}.
 */
package io.partita.tck.sql.history;
