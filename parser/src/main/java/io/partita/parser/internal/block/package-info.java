/**
 * Reads the procedural language of a DO block.
 *
 * <p>Start at {@link io.partita.parser.internal.block.BlockReader}.
 */
@NullMarked
package io.partita.parser.internal.block;

import org.jspecify.annotations.NullMarked;
