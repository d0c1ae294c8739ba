/** Large writes that are tried first, or that go on after a stop and can be undone.
 *
 * <p>Start at {@link io.partita.planner.writes.bulk.JobWriter}.
 */
@NullMarked
package io.partita.planner.writes.bulk;

import org.jspecify.annotations.NullMarked;
