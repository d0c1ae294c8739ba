/**
 * A SELECT of the protocol: which key values the server reads, in which order, page by page.
 *
 * <p>Start at {@link io.partita.planner.statements.service.read.BoundRead}.
 */
@NullMarked
package io.partita.planner.statements.service.read;

import org.jspecify.annotations.NullMarked;
