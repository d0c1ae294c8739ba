/** What PartiQL's forms for nested data compute.
 *
 * <p>Start at {@link io.partita.planner.values.nested.Wildcard}.
 */
@NullMarked
package io.partita.planner.values.nested;

import org.jspecify.annotations.NullMarked;
