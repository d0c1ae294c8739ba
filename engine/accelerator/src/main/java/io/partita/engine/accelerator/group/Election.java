package io.partita.engine.accelerator.group;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.consensus.ConsensusOptions;
import io.partita.engine.consensus.RaftHost;
import io.partita.engine.consensus.transport.PeerChecks;
import io.partita.engine.storage.StoreBudget;
import org.jspecify.annotations.Nullable;

/** Elects the primary, in a Raft group whose log stays empty. Safe for any number of threads. */
final class Election implements AutoCloseable {
    private static final StoreBudget BUDGET = new StoreBudget(1 << 20, 1 << 20, 0);

    private final RaftHost host;
    private final ConsensusGroup group;

    /** @param onLoss runs when this node ceases to lead; it must be quick */
    Election(GroupOptions options, Runnable onLoss) {
        this.host = RaftHost.start(
                GroupOptions.NAME,
                "port-" + options.address().port(),
                shifted(options.address(), 1),
                shifted(options.listen(), 1),
                ConsensusOptions.DEFAULT,
                new PeerChecks(options.messaging()::acceptingChecks, options.messaging()::connectingChecks),
                System::nanoTime);
        try {
            this.group = host.open(
                    0,
                    options.directory(),
                    options.members().stream().map(member -> shifted(member, 1)).toList(),
                    BUDGET);
        } catch (RuntimeException failure) {
            host.close();
            throw failure;
        }
        group.onLeadership(leads -> {
            if (!leads) {
                onLoss.run();
            }
        });
    }

    private static HostAndPort shifted(HostAndPort address, int ports) {
        return new HostAndPort(address.host(), address.port() + ports);
    }

    boolean isWon() {
        return group.isLeader();
    }

    /** Where the primary takes messages, or null if this node knows none. */
    @Nullable
    HostAndPort primary() {
        HostAndPort leader = group.leader();
        return leader == null ? null : shifted(leader, -1);
    }

    /** Repairs lost connections; to be called about every second. */
    void tend() {
        group.tend();
    }

    /** Hands over to another node first. */
    @Override
    public void close() {
        try (host) {
            group.handOver();
        }
    }
}
