/**
 * How the capacity of a table changes, and how it is written down. The engine, the server and the driver share these rules.
 *
 * <p>Start at {@link io.partita.engine.api.billing.CapacityRules}.
 */
@NullMarked
package io.partita.engine.api.billing;

import org.jspecify.annotations.NullMarked;
