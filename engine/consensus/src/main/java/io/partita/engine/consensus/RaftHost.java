package io.partita.engine.consensus;

import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.disk.GroupDirectory;
import io.partita.engine.consensus.disk.GroupFailures;
import io.partita.engine.consensus.disk.RaftStorage;
import io.partita.engine.consensus.disk.ReplicaIdentity;
import io.partita.engine.consensus.disk.SnapshotFiles;
import io.partita.engine.consensus.transport.ChannelHandlers;
import io.partita.engine.consensus.transport.DirectResponses;
import io.partita.engine.consensus.transport.PeerChecks;
import io.partita.engine.consensus.transport.RaftClients;
import io.partita.engine.storage.StoreBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The groups of one node, which share an address. Members on other nodes reach them there. So can any other program
 * that can connect, unless {@code TransportSecurity} was applied or the {@link PeerChecks} refuse it.
 */
public final class RaftHost implements Consensus, AutoCloseable {
    private static final int RPC_THREADS = 16;
    private static final int ATTEMPTS = 60;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String cluster;
    private final String node;
    private final HostAndPort address;
    private final ConsensusOptions options;
    private final Listening listening;
    private final ElectionTimeout timeout;
    private final LongSupplier nanoTime;
    private final ExecutorService background;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final Set<RaftGroup> groups = ConcurrentHashMap.newKeySet();

    /** What takes requests, and what answers them. */
    private record Listening(RpcServer server, ExecutorService requests, PeerChecks checks) {}

    private RaftHost(
            String cluster,
            String node,
            HostAndPort address,
            ConsensusOptions options,
            Listening listening,
            ElectionTimeout timeout,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.cluster = cluster;
        this.node = node;
        this.address = address;
        this.options = options;
        this.listening = listening;
        this.timeout = timeout;
        this.background = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "consensus-snapshots-" + node);
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Listens where it is reached.
     *
     * @see #start(String, String, HostAndPort, HostAndPort, ConsensusOptions, PeerChecks, LongSupplier)
     */
    public static RaftHost start(
            String cluster, String node, HostAndPort address, ConsensusOptions options, LongSupplier nanoTime) {
        return start(cluster, node, address, address, options, PeerChecks.NONE, nanoTime);
    }

    /**
     * Listens at an address.
     *
     * @param cluster the name of the cluster; members of other clusters have nothing to say here
     * @param node the name of this process in it
     * @param address where the other processes reach this one
     * @param listen where it listens, which is another address if something stands between
     * @throws StoreException UNAVAILABLE if it cannot listen there
     */
    public static RaftHost start(
            String cluster,
            String node,
            HostAndPort address,
            HostAndPort listen,
            ConsensusOptions options,
            PeerChecks checks,
            LongSupplier nanoTime) {
        ExecutorService requests = (ExecutorService) JRaftUtils.createExecutor("consensus-requests-", RPC_THREADS);
        try {
            ElectionTimeout timeout = new ElectionTimeout(options, nanoTime);
            Listening listening = new Listening(listen(listen, requests, checks, timeout), requests, checks);
            DirectResponses.install();
            RaftHost host = new RaftHost(cluster, node, address, options, listening, timeout, nanoTime);
            NodeManager.getInstance().addAddress(new Endpoint(address.host(), address.port()));
            return host;
        } catch (RuntimeException e) {
            requests.shutdown();
            throw e;
        }
    }

    /** A node that listened there before may take a moment to end. */
    private static RpcServer listen(
            HostAndPort address, ExecutorService requests, PeerChecks checks, ElectionTimeout timeout) {
        for (int attempt = 1; ; attempt++) {
            RpcServer server = newServer(address, checks, timeout);
            RaftRpcServerFactory.addRaftRequestProcessors(server, requests, requests);
            try {
                server.init(null);
                return server;
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS) {
                    throw new StoreException(
                            ErrorCode.UNAVAILABLE,
                            "This node cannot listen at " + address
                                    + ": another program uses the port, or the address does not belong to this machine ("
                                    + origin(e) + ")",
                            e);
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** JRaft's own factory passes on the port alone, and would listen at every address of the machine. */
    private static RpcServer newServer(HostAndPort address, PeerChecks checks, ElectionTimeout timeout) {
        var bolt = new com.alipay.remoting.rpc.RpcServer(address.host(), address.port(), true);
        bolt.option(
                BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, new ChannelHandlers(checks.accepting(), List.of()));
        // Bolt leaves a connection open that it accepts while it stops. The leader would keep sending snapshots there,
        // and never reach the next host at this address.
        bolt.addConnectionEventProcessor(ConnectionEventType.CONNECT, (remote, connection) -> {
            if (!bolt.isStarted()) {
                connection.close();
            }
        });
        bolt.addConnectionEventProcessor(ConnectionEventType.CLOSE, (remote, connection) -> timeout.peerHasLeft());
        return new BoltRpcServer(bolt);
    }

    private static String origin(Throwable failure) {
        Throwable origin = failure;
        while (origin.getCause() != null) {
            origin = origin.getCause();
        }
        return String.valueOf(origin.getMessage());
    }

    @Override
    public RaftGroup open(int replicaSetId, Path directory, List<HostAndPort> founders, StoreBudget budget) {
        ReplicaIdentity identity = new ReplicaIdentity(cluster, node, replicaSetId);
        GroupMember member = new GroupMember(identity, address, options, background, timeout);
        GroupState state = new GroupState(new SnapshotPace(options.snapshots().logBytes(), nanoTime));
        GroupDirectory opened = GroupDirectory.open(directory, identity, budget, state::onHalt);
        try {
            return begin(member, opened, GroupDirectory.isRenewed(directory) ? List.of() : founders, state);
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    @Override
    public void renew(int replicaSetId, Path directory, String occasion) {
        GroupDirectory.renew(directory, new ReplicaIdentity(cluster, node, replicaSetId), occasion);
    }

    @Override
    public boolean canBeRenewed(int replicaSetId, Path directory) {
        return GroupDirectory.canBeRenewed(directory, new ReplicaIdentity(cluster, node, replicaSetId));
    }

    private RaftGroup begin(
            GroupMember member, GroupDirectory directory, List<HostAndPort> founders, GroupState state) {
        String groupId = member.identity().groupId();
        SnapshotFiles snapshots = new SnapshotFiles(groupId, directory.store());
        NodeOptions settings = RaftSettings.of(options, founders);
        settings.setFsm(new ReplicaMachine(
                member.identity().group(), directory.store(), snapshots, member.background(), state));
        settings.setServiceFactory(new RaftStorage(directory.log(), state::onHalt, state.terms()::stored));
        settings.setLogUri("log");
        settings.setRaftMetaUri("log");
        settings.setSnapshotUri(directory.snapshots().toString());
        NodeImpl raft = (NodeImpl) RaftServiceFactory.createRaftNode(groupId, PeerIds.of(member.peer()));
        if (!RaftClients.start(raft, settings, listening.checks())) {
            StoreException cause = state.failure();
            raft.shutdown();
            throw cause != null ? cause : GroupFailures.damagedLog("log and snapshot do not fit together");
        }
        RaftGroup opened = new RaftGroup(member, raft, directory, state, groups::remove);
        groups.add(opened);
        return opened;
    }

    /** Closes the groups in order, one after the other, and stops listening. */
    @Override
    public void close() {
        List.copyOf(groups).forEach(RaftGroup::close);
        stop();
    }

    /** Closes as a crash would. */
    void abandon() {
        stopListening();
        List.copyOf(groups).forEach(RaftGroup::abandon);
        stop();
    }

    private void stop() {
        NodeManager.getInstance().removeAddress(new Endpoint(address.host(), address.port()));
        stopListening();
        listening.requests().shutdown();
        background.shutdown();
    }

    private void stopListening() {
        if (open.compareAndSet(true, false)) {
            listening.server().shutdown();
        }
    }
}
