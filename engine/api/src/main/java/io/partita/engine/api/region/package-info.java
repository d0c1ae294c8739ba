/**
 * Global tables: the state of their replicas, and the messages between regions.
 *
 * <p>Start at {@link io.partita.engine.api.region.Regions}.
 */
@NullMarked
package io.partita.engine.api.region;

import org.jspecify.annotations.NullMarked;
