/**
 * Restores tables, and settles them among the live ones. The store copies items, indexes and the schema record. This package gives each table
 * its sequences, and decides what its foreign keys refer to.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.restore.TableRestore}.
 */
@NullMarked
package io.partita.planner.writes.schema.restore;

import org.jspecify.annotations.NullMarked;
