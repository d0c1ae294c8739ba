/**
 * Executes definitions, changes of tables, backups and restores.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.DefinitionExecutor}.
 */
@NullMarked
package io.partita.planner.writes.schema;

import org.jspecify.annotations.NullMarked;
