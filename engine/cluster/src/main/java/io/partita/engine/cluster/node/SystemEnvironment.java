package io.partita.engine.cluster.node;

import com.sun.management.OperatingSystemMXBean;
import io.partita.engine.api.file.OwnerAccess;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.environment.LocalDisk;
import io.partita.engine.cluster.environment.NodeClock;
import io.partita.engine.cluster.environment.NodeDisk;
import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.cluster.environment.NodeNetwork;
import io.partita.engine.cluster.environment.Randomness;
import io.partita.engine.cluster.environment.SocketNetwork;
import io.partita.engine.cluster.environment.ThreadScheduler;
import io.partita.engine.consensus.Consensus;
import io.partita.engine.consensus.RaftHost;
import io.partita.engine.consensus.transport.PeerChecks;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Puts together the environment of a node on a real machine: sockets, JRaft, threads and files. */
final class SystemEnvironment {
    private SystemEnvironment() {}

    /** Adds what has to be closed to {@code opened}, also if it fails. */
    static NodeEnvironment open(NodeIdentity identity, Path path, NodeOptions given, OpenedParts opened) {
        NodeDisk disk = new LocalDisk(path);
        Randomness random = Randomness.system();
        // A foreign directory is refused before a key is written to it.
        NodeDirectory directory = NodeDirectory.open(disk, identity, random);
        OwnerAccess.report(path);
        NodeOptions options = SecuredNetwork.secure(given, directory.transportKey());
        HostAndPort listen = options.listen(identity);
        Consensus consensus = opened.add(RaftHost.start(
                identity.cluster(),
                identity.name(),
                NodeIdentity.peer(identity.address()),
                NodeIdentity.peer(listen),
                options.consensus(),
                new PeerChecks(options.messaging()::acceptingChecks, options.messaging()::connectingChecks),
                NodeClock.SYSTEM.nanoTime()));
        NodeNetwork network = opened.add(new SocketNetwork(listen, options.messaging()));
        return new NodeEnvironment(
                network,
                consensus,
                NodeClock.SYSTEM,
                new ThreadScheduler(),
                disk,
                random,
                SystemEnvironment::processorLoad);
    }

    private static double processorLoad() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : -1;
    }
}
