/**
 * An application that goes on while its tables change, for tests and benchmarks.
 *
 * <p>Start at {@link io.partita.tck.sql.online.BusyShop}.
 */
@NullMarked
package io.partita.tck.sql.online;

import org.jspecify.annotations.NullMarked;
