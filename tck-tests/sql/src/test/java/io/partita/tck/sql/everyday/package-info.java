/** The statements of a newcomer, with mistakes. Read {@code PeersTest} first. */
package io.partita.tck.sql.everyday;
