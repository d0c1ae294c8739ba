/** The statements of a newcomer, with mistakes, in the latest edition. Read {@code PeersTest} first. */
package io.partita.tck.sql.everyday;
