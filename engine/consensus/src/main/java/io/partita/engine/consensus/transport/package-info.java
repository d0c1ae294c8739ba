/**
 * The connections between the members of groups, and how they are secured.
 *
 * <p>Start at {@link io.partita.engine.consensus.transport.RaftClients}.
 */
@NullMarked
package io.partita.engine.consensus.transport;

import org.jspecify.annotations.NullMarked;
