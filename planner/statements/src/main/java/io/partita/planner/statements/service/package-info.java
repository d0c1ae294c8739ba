/**
 * The PartiQL operations of the protocol: bound statements become requests to a store, alone, in batches or in
 * transactions.
 *
 * <p>Start at {@link io.partita.planner.statements.service.PartiqlService}.
 */
@NullMarked
package io.partita.planner.statements.service;

import org.jspecify.annotations.NullMarked;
