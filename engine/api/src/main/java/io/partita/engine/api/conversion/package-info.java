/**
 * Changes of all items of a table that take effect at once, because replicas convert older items as they read them.
 *
 * <p>Start at {@link io.partita.engine.api.conversion.ConversionHistory}.
 */
@NullMarked
package io.partita.engine.api.conversion;

import org.jspecify.annotations.NullMarked;
