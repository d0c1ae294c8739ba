package io.partita.shell.server;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.SplitPolicy;
import io.partita.engine.cluster.metrics.NodeMetrics;
import io.partita.engine.cluster.node.NodeIdentity;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.cluster.node.NodeOptions.Network;
import io.partita.engine.cluster.node.NodeOptions.Part;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.consensus.ConsensusOptions;
import io.partita.engine.consensus.LeaseReads;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.partitions.metadata.ClusterIdentity;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.NodeRegistration.Role;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.engine.server.protocol.RouterAddress;
import io.partita.shell.options.AddressOption;
import io.partita.shell.options.BytesOption;
import io.partita.shell.options.ClusterContact;
import io.partita.shell.options.RoleOption;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code partita node}: a process of a cluster, which answers the DynamoDB protocol for all its tables. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        defaultValueProvider = ConfigurationFile.class,
        customSynopsis = {
            "partita node --node-id=NAME --data=DIR --listen=HOST:PORT",
            "                    --join=HOST:PORT,... [OPTIONS]"
        },
        description = "Runs a node of a cluster. Clients reach all tables through any node.",
        footer = {
            "",
            "The cluster keeps each write on three nodes, in three zones if there are three.",
            "It continues without one of them, and replaces a node that stays away.",
            "",
            "Examples:",
            "  partita node --node-id a --data ./a --listen 127.0.0.1:7100 --port 8001 \\",
            "      --no-auth --join 127.0.0.1:7100,127.0.0.1:7200,127.0.0.1:7300",
            "  partita node --node-id b --data ./b --listen 127.0.0.1:7200 --port 8002 \\",
            "      --no-auth --join 127.0.0.1:7100,127.0.0.1:7200,127.0.0.1:7300",
            "  partita node --config c.conf",
            "",
            "Then: partita sql jdbc:partita://127.0.0.1:8001,127.0.0.1:8002",
            "To try a cluster on one machine: partita cluster demo",
            "",
            "Exit codes: 130 stopped by Ctrl-C, 143 by kill, 1 failed, 2 wrong usage."
        })
public final class NodeCommand extends EngineCommand {
    private static final int MOST_PARTITIONS = 1_024;
    private static final long LEAST_SPLIT = 1_000_000;
    private static final Duration LEAST_SCRUB = Duration.ofMinutes(1);

    @Option(
            names = "--data",
            required = true,
            order = -6,
            paramLabel = "DIR",
            description = "The data directory of this node, created if missing.")
    private Path data = Path.of("data");

    @Option(
            names = "--node-id",
            required = true,
            order = -5,
            paramLabel = "NAME",
            description = "The name of this node, unique in the cluster.")
    private String name = "";

    @Option(
            names = "--listen",
            required = true,
            order = -4,
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Where this node accepts the other nodes. It uses this port and the next one.")
    private @Nullable HostAndPort listen;

    @Option(
            names = "--advertise",
            order = -4,
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Where the other nodes reach this one, if not at --listen: this port and the next one.")
    private @Nullable HostAndPort advertised;

    @Option(
            names = "--advertise-clients",
            order = -4,
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Where clients reach this node. Clients of other nodes learn it from the cluster. Default:"
                    + " --host and --port, or the host of --advertise if --host is 0.0.0.0.")
    private @Nullable HostAndPort clients;

    @Option(
            names = "--join",
            required = true,
            order = -3,
            split = ",",
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Nodes of the cluster. To found a cluster, name the same three nodes at each of them, or a"
                    + " single node. A node that joins later names some nodes of the cluster.")
    private List<HostAndPort> join = List.of();

    @Option(
            names = "--zone",
            order = -2,
            paramLabel = "NAME",
            defaultValue = "zone-1",
            description =
                    "The zone: nodes that fail together, such as a room or data centre. Default: ${DEFAULT-VALUE}")
    private String zone = "";

    @Option(
            names = "--cluster",
            order = -1,
            paramLabel = "NAME",
            defaultValue = "partita",
            description =
                    "The name of the cluster. The node refuses nodes of other clusters. Default: ${DEFAULT-VALUE}")
    private String cluster = "";

    @Option(
            names = "--roles",
            split = ",",
            paramLabel = "ROLE",
            converter = RoleOption.class,
            defaultValue = "storage,router",
            description = {
                "What this node does: storage keeps data, router answers clients.",
                "Default: ${DEFAULT-VALUE}"
            })
    private Set<Role> roles = Set.of();

    @Option(
            names = "--replace-after",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT5M",
            description = {
                "How long a node may be silent before other nodes replace it for good, such as PT10M. Use"
                        + " the same value at all nodes.",
                "Default: ${DEFAULT-VALUE}"
            })
    private Duration replaceAfter = Part.DEFAULT.lostAfter();

    @Option(
            names = "--partitions",
            order = -1,
            paramLabel = "N",
            defaultValue = "4",
            description =
                    "The number of partitions of a table that is created through this node. Default: ${DEFAULT-VALUE}")
    private int partitions;

    @Option(
            names = "--split-size",
            paramLabel = "SIZE",
            converter = BytesOption.class,
            defaultValue = "10GB",
            description = {
                "The size at which a partition is split in two, such as 500MB. Use the same value at all nodes.",
                "Default: ${DEFAULT-VALUE}"
            })
    private long splitSize;

    @Option(
            names = "--split-load",
            paramLabel = "UNITS",
            defaultValue = "1000",
            description = "The load at which a partition is split in two, in write units a second over about a minute."
                    + " Three strongly or six eventually consistent read units count as one write unit. 0 never splits"
                    + " by load. Default: ${DEFAULT-VALUE}")
    private long splitLoad;

    @Option(
            names = "--move-rate",
            paramLabel = "MB",
            defaultValue = "32",
            description = {
                "The MB a second that this node sends at most to move partitions. Writes to moving partitions"
                        + " do not count.",
                "Default: ${DEFAULT-VALUE}"
            })
    private int moveRate;

    @Option(
            names = "--scrub-every",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT24H",
            description = {
                "How often a leader compares its replicas row by row, to find damaged ones and rebuild them.",
                "Default: ${DEFAULT-VALUE}"
            })
    private Duration scrubEvery = Duration.ofDays(1);

    @Option(
            names = "--lease-reads",
            description = "Let a leader answer strongly consistent reads without asking its followers while it holds a"
                    + " lease. Reads are faster, and correct only if clocks keep to --clock-drift. Default: the leader"
                    + " asks its followers.")
    private boolean leaseReads;

    @Option(
            names = "--clock-drift",
            paramLabel = "PERCENT",
            defaultValue = "10",
            description = "For --lease-reads: the percentage by which the clocks of two nodes may differ in speed. A"
                    + " larger value makes leases shorter. Default: ${DEFAULT-VALUE}")
    private int clockDrift;

    @Option(
            names = "--credentials-lease",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT1M",
            description =
                    "If the cluster keeps the users: how long this node trusts its copy without reaching the metadata set. Default: ${DEFAULT-VALUE}")
    private Duration credentialsLease = Duration.ZERO;

    @Option(
            names = "--election-timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT1S",
            description =
                    "How long a leader may be silent before its followers elect another. It grows by itself on slow"
                            + " machines. Use the same value at all nodes. Default: ${DEFAULT-VALUE}")
    private Duration electionTimeout = Duration.ZERO;

    private volatile @Nullable NodeUsers nodeUsers;
    private volatile @Nullable NodeProcess process;

    @Mixin
    private PeerTlsOptions certificates = new PeerTlsOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = {
                "Read these options from a file, without hyphens: node-id = a",
                "Options on the command line take precedence."
            })
    private @Nullable Path configuration;

    @Override
    void check() {
        super.check();
        HostAndPort reached = identity().address();
        if (partitions < 1 || partitions > MOST_PARTITIONS) {
            throw wrongUsage("--partitions must be from 1 to " + MOST_PARTITIONS);
        } else if (certificates.fault(listen) != null) {
            throw wrongUsage(String.valueOf(certificates.fault(listen)));
        } else if (join.stream().distinct().count() < join.size()) {
            throw wrongUsage("--join names a node twice");
        } else if (join.size() == 2 && join.contains(reached)) {
            throw wrongUsage("--join names two nodes, and two cannot lose one: name three nodes, or a single one");
        } else if (clockDrift < 1 || clockDrift > LeaseReads.MOST_DRIFT) {
            throw wrongUsage("--clock-drift must be from 1 to " + LeaseReads.MOST_DRIFT + " percent");
        } else if (splitSize < LEAST_SPLIT) {
            throw wrongUsage("--split-size must be at least 1MB");
        } else if (splitLoad < 0) {
            throw wrongUsage("--split-load must be a number of write units, or 0 for never");
        } else if (credentialsLease.toSeconds() < 5 || credentialsLease.compareTo(Duration.ofDays(1)) > 0) {
            throw wrongUsage("--credentials-lease must be from PT5S to PT24H");
        } else if (electionTimeout.toMillis() < 500 || electionTimeout.compareTo(Duration.ofMinutes(1)) > 0) {
            throw wrongUsage("--election-timeout must be from PT0.5S to PT1M");
        } else if (moveRate < 1) {
            throw wrongUsage("--move-rate must be at least 1 MB a second");
        } else if (scrubEvery.compareTo(LEAST_SCRUB) < 0) {
            throw wrongUsage("--scrub-every must be at least PT1M");
        } else if (replaceAfter.isNegative() || replaceAfter.isZero()) {
            throw wrongUsage("--replace-after must be longer than 0, such as PT10M for ten minutes");
        } else if (!roles.contains(Role.STORAGE)
                && join.subList(0, Math.min(join.size(), 3)).contains(reached)) {
            throw wrongUsage("a node that founds the cluster keeps data: add storage to --roles");
        }
        if (compilesQuickly()) {
            CompilerDirectives.install();
        }
    }

    private boolean compilesQuickly() {
        try {
            return CompilerDirectives.areWanted(
                    System.getProperty(CompilerDirectives.PROPERTY),
                    Runtime.getRuntime().availableProcessors());
        } catch (IllegalArgumentException unknown) {
            throw wrongUsage(unknown.getMessage());
        }
    }

    private NodeIdentity identity() {
        if (listen == null) {
            throw wrongUsage("--listen is missing: name the host and port for the other nodes");
        }
        try {
            return new NodeIdentity(cluster, name, zone, advertised == null ? listen : advertised);
        } catch (IllegalArgumentException e) {
            throw wrongUsage(e.getMessage());
        }
    }

    @Override
    BackedUpStore openEngine(ArchiveOptions archive, CapacityOptions capacity) throws IOException {
        Network network = new Network(
                MessagingOptions.of(cluster).withSecret(secret()),
                listen,
                certificates.certificates(),
                (long) moveRate << 20);
        LeaseReads leases = leaseReads ? new LeaseReads(clockDrift) : null;
        NodeOptions options = NodeOptions.of(cluster)
                .withConsensus(ConsensusOptions.DEFAULT.withLeaseReads(leases).withElectionTimeout(electionTimeout))
                .withNetwork(network)
                .withPart(new Part(roles, replaceAfter, splits(), scrubEvery, clients()))
                .withPartitionsPerTable(partitions)
                .withCaches(cacheBytes())
                .withArchive(archive)
                .withCapacity(capacity);
        NodeProcess started = NodeProcess.start(identity(), data, join, options);
        process = started;
        new NodeMetrics(started, metrics()).register();
        started.refusal().onEnd(() -> stopBecause(started.refusal().get()));
        return started.store();
    }

    private SplitPolicy splits() {
        return SplitPolicy.DEFAULT.withMaxBytes(splitSize).withMaxUnits(splitLoad == 0 ? Long.MAX_VALUE : splitLoad);
    }

    private @Nullable HostAndPort clients() {
        return clients == null ? clients(identity().address().host()) : clients;
    }

    @Override
    List<RouterAddress> routers() {
        NodeProcess started = process;
        if (started == null) {
            return List.of();
        }
        List<RouterAddress> routers = new ArrayList<>();
        HostAndPort here = clients();
        ClusterIdentity joined = started.state().identity();
        String id = joined == null ? "" : joined.id();
        routers.add(new RouterAddress(zone, here == null ? null : here.toString(), id));
        for (ClusterNode node : started.routers()) {
            if (!node.id().equals(name)) {
                routers.add(new RouterAddress(node.zone(), node.registration().clients(), id));
            }
        }
        return routers;
    }

    @Override
    @Nullable
    String obstacle() {
        NodeProcess started = process;
        String obstacle = started == null ? "the node is starting" : started.obstacle();
        return obstacle != null || nodeUsers == null ? obstacle : nodeUsers.obstacle();
    }

    @Override
    Runnable refreshOf(CredentialsFile folder, LiveIdentities identities) {
        List<HostAndPort> nodes = Stream.concat(Stream.of(identity().address()), join.stream())
                .distinct()
                .toList();
        nodeUsers = new NodeUsers(
                Objects.requireNonNull(process),
                folder,
                identities,
                new ClusterContact(nodes, cluster, certificates.certificates()),
                credentialsLease);
        return nodeUsers;
    }

    @Override
    @Nullable
    String doubtOfUsers() {
        return nodeUsers == null ? null : nodeUsers.doubt();
    }

    @Override
    Path data() {
        return data;
    }

    @Override
    String description() {
        String encryption = certificates.certificates() == null ? ", no encryption between nodes" : "";
        String settings = configuration == null ? "" : ", settings from " + configuration;
        return "node " + name + " of cluster " + cluster + ", data in " + data + settings + encryption;
    }
}
