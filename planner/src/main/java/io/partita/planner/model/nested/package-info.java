/** What PartiQL's forms for nested data compute.
 *
 * <p>Start at {@link io.partita.planner.model.nested.Wildcard}.
 */
@NullMarked
package io.partita.planner.model.nested;

import org.jspecify.annotations.NullMarked;
