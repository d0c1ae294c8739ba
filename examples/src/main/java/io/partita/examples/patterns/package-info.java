/**
 * Design patterns as programs. Each runs a design beside the naive one, and prints their access paths and units. The
 * manual explains them in docs/start/patterns.md.
 *
 * <p>Start at {@link io.partita.examples.patterns.PatternScripts}.
 */
@NullMarked
package io.partita.examples.patterns;

import org.jspecify.annotations.NullMarked;
