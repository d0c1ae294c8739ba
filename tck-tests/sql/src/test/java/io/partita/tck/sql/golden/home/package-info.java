/**
 * The places where the tables of a test lie: in memory, behind a server, in a cluster, or at an imitation of Amazon.
 *
 * <p>Start at {@link io.partita.tck.sql.golden.home.Home}.
 */
@NullMarked
package io.partita.tck.sql.golden.home;

import org.jspecify.annotations.NullMarked;
