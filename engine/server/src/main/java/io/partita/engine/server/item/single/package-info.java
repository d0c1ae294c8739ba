/**
 * The operations on one item.
 *
 * <p>Start at {@link io.partita.engine.server.item.single.GetItem}.
 */
@NullMarked
package io.partita.engine.server.item.single;

import org.jspecify.annotations.NullMarked;
