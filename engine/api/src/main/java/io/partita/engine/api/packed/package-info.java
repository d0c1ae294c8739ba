/**
 * Packs several values into one binary key, as hidden attributes and guards have them.
 *
 * <p>Start at {@link io.partita.engine.api.packed.PackedBytes}.
 */
@NullMarked
package io.partita.engine.api.packed;

import org.jspecify.annotations.NullMarked;
