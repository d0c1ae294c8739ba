/**
 * The packaged files, used outside the checkout as the manual describes it.
 *
 * <p>Start at {@link io.partita.distribution.ArchiveIT}.
 */
@NullMarked
package io.partita.distribution;

import org.jspecify.annotations.NullMarked;
