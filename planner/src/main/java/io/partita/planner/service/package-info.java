/**
 * The PartiQL operations of the protocol: bound statements become requests to a store, alone, in batches or in
 * transactions.
 *
 * <p>Start at {@link io.partita.planner.service.PartiqlService}.
 */
@NullMarked
package io.partita.planner.service;

import org.jspecify.annotations.NullMarked;
