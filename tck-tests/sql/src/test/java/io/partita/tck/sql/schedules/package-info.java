/**
 * Random schedules of the transactions of several connections, judged by what their isolation level allows.
 */
@NullMarked
package io.partita.tck.sql.schedules;

import org.jspecify.annotations.NullMarked;
