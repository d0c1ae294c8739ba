/** Seeded properties that say that no statement loses or changes data unasked. They use only what users have, so they also run on a release. */
@NullMarked
package io.partita.tck.sql.preservation;

import org.jspecify.annotations.NullMarked;
