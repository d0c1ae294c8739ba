/**
 * Ends a build with its slowest test classes, and the tests for which the machine lacked something.
 *
 * <p>Start at {@link io.partita.tck.summary.BuildSummary}.
 */
@NullMarked
package io.partita.tck.summary;

import org.jspecify.annotations.NullMarked;
