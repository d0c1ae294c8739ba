/**
 * What the regions of a global table agree on beside its items: members, schema, indexes and expiry.
 *
 * <p>Start at {@link io.partita.engine.regions.definition.SharedDefinition}.
 */
@NullMarked
package io.partita.engine.regions.definition;

import org.jspecify.annotations.NullMarked;
