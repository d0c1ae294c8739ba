/**
 * Changes tables that have rows. A change first checks the rows while writers wait, then commits by one write of the schema record, and then rewrites them. Any client finishes or takes back a change whose owner has died.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.change.TableChanges}.
 */
@NullMarked
package io.partita.planner.writes.schema.change;

import org.jspecify.annotations.NullMarked;
