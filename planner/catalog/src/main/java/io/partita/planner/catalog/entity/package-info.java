/**
 * Views that state how the keys of their items are made: what such equations mean for reads and for writes.
 *
 * <p>Start at {@link io.partita.planner.catalog.entity.KeyEquation}.
 */
@NullMarked
package io.partita.planner.catalog.entity;

import org.jspecify.annotations.NullMarked;
