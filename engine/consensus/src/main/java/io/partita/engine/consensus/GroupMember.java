package io.partita.engine.consensus;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.disk.ReplicaIdentity;
import java.util.concurrent.Executor;

/**
 * What distinguishes one member of a group.
 *
 * @param peer its address
 * @param background where its snapshots are saved, one after the other
 */
record GroupMember(
        ReplicaIdentity identity,
        HostAndPort peer,
        ConsensusOptions options,
        Executor background,
        ElectionTimeout timeout) {}
