/**
 * The operations that only Partita has, for its driver's commits, locks, snapshots and drafts.
 *
 * <p>Start at {@link io.partita.engine.server.item.extension.DescribeExtensions}.
 */
@NullMarked
package io.partita.engine.server.item.extension;

import org.jspecify.annotations.NullMarked;
