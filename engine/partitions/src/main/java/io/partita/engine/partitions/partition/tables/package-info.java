/**
 * Applies changes of the catalog, and removes the data of dropped tables and indexes.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.tables.CatalogWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.tables;

import org.jspecify.annotations.NullMarked;
