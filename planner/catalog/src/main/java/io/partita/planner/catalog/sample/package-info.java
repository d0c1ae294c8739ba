/**
 * What a sample of its items shows of a document table: names, types and stored forms.
 *
 * <p>Start at {@link io.partita.planner.catalog.sample.TableSamples}.
 */
@NullMarked
package io.partita.planner.catalog.sample;

import org.jspecify.annotations.NullMarked;
