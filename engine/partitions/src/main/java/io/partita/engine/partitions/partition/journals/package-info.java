/**
 * Reads the changes that a replica keeps for the archive.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.journals.JournalPage}.
 */
@NullMarked
package io.partita.engine.partitions.partition.journals;

import org.jspecify.annotations.NullMarked;
