/** PostgreSQL's own clients against Partita and against PostgreSQL. Start at {@link io.partita.tck.sql.pgclients.PostgresqlClientsTest}. */
@NullMarked
package io.partita.tck.sql.pgclients;

import org.jspecify.annotations.NullMarked;
