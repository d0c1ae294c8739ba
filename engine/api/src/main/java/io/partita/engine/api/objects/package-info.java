/**
 * Object stores: a directory or an S3-compatible service, for archives, exports and imports.
 *
 * <p>Start at {@link io.partita.engine.api.objects.ObjectStore}.
 */
@NullMarked
package io.partita.engine.api.objects;

import org.jspecify.annotations.NullMarked;
