/**
 * The rows and keys that benchmarks work on.
 *
 * <p>Start at {@link io.partita.tck.benchmark.data.Orders}.
 */
@NullMarked
package io.partita.tck.benchmark.data;

import org.jspecify.annotations.NullMarked;
