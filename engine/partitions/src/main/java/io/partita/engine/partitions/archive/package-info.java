/**
 * The files of an archive: how they are named, written, checked and replayed. Nothing here needs a running database.
 *
 * <p>Start at {@link io.partita.engine.partitions.archive.ArchiveFiles}.
 */
@NullMarked
package io.partita.engine.partitions.archive;

import org.jspecify.annotations.NullMarked;
