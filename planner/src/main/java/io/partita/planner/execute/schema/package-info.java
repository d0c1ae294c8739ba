/**
 * Executes definitions, changes of tables, backups and restores.
 *
 * <p>Start at {@link io.partita.planner.execute.schema.DefinitionExecutor}.
 */
@NullMarked
package io.partita.planner.execute.schema;

import org.jspecify.annotations.NullMarked;
