/**
 * The data files of exports and imports: DynamoDB JSON, Ion and CSV.
 *
 * <p>Start at {@link io.partita.engine.server.files.ItemFile}.
 */
@NullMarked
package io.partita.engine.server.files;

import org.jspecify.annotations.NullMarked;
