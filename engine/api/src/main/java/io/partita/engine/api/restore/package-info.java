/**
 * What a schema record carries from a backup into a restored table, so that the query layer can settle the table among the live ones.
 *
 * <p>Start at {@link io.partita.engine.api.restore.RestoreMark}.
 */
@NullMarked
package io.partita.engine.api.restore;

import org.jspecify.annotations.NullMarked;
