/** Large writes that are tried first, or that go on after a stop and can be undone.
 *
 * <p>Start at {@link io.partita.planner.execute.write.bulk.JobWriter}.
 */
@NullMarked
package io.partita.planner.execute.write.bulk;

import org.jspecify.annotations.NullMarked;
