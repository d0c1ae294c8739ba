/**
 * Copies of databases, for templates and for tests that take their changes back.
 *
 * <p>Start at {@link io.partita.engine.api.image.DatabaseImage}.
 */
@NullMarked
package io.partita.engine.api.image;

import org.jspecify.annotations.NullMarked;
