package io.partita.shell.server;

import io.partita.engine.accelerator.Accelerator;
import io.partita.engine.accelerator.group.GroupOptions;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cache.CacheOptions;
import io.partita.engine.cluster.node.SecuredNetwork;
import io.partita.engine.messaging.ClusterSecret;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.server.ServerOptions;
import io.partita.shell.options.AddressOption;
import io.partita.shell.options.BytesOption;
import io.partita.shell.options.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code partita cache}: the DynamoDB protocol through a cache in front of an endpoint, until the process is stopped. */
@Command(
        name = "cache",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        defaultValueProvider = ConfigurationFile.class,
        customSynopsis = "partita cache --upstream=URL [OPTIONS]",
        description =
                "Runs a cache in front of a server, a cluster or Amazon DynamoDB. Clients change only their endpoint.",
        footer = {
            "",
            "The cache has users of its own, and uses its own access key upstream.",
            "",
            "Examples:",
            "  partita cache --upstream http://127.0.0.1:8000 --port 8111 --no-auth",
            "  partita cache --upstream dynamodb://eu-central-1 --port 8111 --data ./cache",
            "  partita cache --upstream http://127.0.0.1:8000 --port 8111 --no-auth \\",
            "    --listen 127.0.0.1:7111 --join 127.0.0.1:7111,127.0.0.1:7211,127.0.0.1:7311",
            "",
            "Exit codes: 130 stopped by Ctrl-C, 143 by kill, 1 failed, 2 wrong usage."
        })
public final class CacheCommand extends ServingCommand {
    private static final Duration LONGEST = Duration.ofDays(1);

    @Option(
            names = "--upstream",
            required = true,
            paramLabel = "URL",
            description =
                    "The store behind the cache: http://HOST:PORT, dynamodb://REGION, or a JDBC URL with its properties.")
    private String upstream = "";

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = BytesOption.class,
            description = "The heap that the cache takes at most, such as 2GB. Default: a third of the heap.")
    private long size = Runtime.getRuntime().maxMemory() / 3;

    @Option(
            names = "--item-ttl",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT5M",
            description = "How long an item is kept; 0s keeps none. Default: ${DEFAULT-VALUE}")
    private Duration itemTime = Duration.ZERO;

    @Option(
            names = "--query-ttl",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT5M",
            description = "How long a page of a query or scan is kept; 0s keeps none. Default: ${DEFAULT-VALUE}")
    private Duration queryTime = Duration.ZERO;

    @Option(
            names = "--no-streams",
            description = "Read no streams, so that writes around the cache show only when entries expire.")
    private boolean ignoresStreams;

    @Option(
            names = "--max-rate",
            paramLabel = "N",
            defaultValue = "100000",
            description =
                    "The requests a second that this node takes; each item of a batch is one. 0 takes all. Default: ${DEFAULT-VALUE}")
    private long maxRate;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The directory for the users, and for the votes in a group. Default: a temporary one.")
    private @Nullable Path data;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Where this node accepts the other nodes of its group. It uses this port and the next one.")
    private @Nullable HostAndPort listen;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "Where the other nodes reach this one, if not at --listen.")
    private @Nullable HostAndPort advertised;

    @Option(
            names = "--join",
            split = ",",
            paramLabel = "HOST:PORT",
            converter = AddressOption.class,
            description = "All nodes of the group, this one included: the same three or more at each.")
    private List<HostAndPort> join = List.of();

    @Mixin
    private PeerTlsOptions certificates = new PeerTlsOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = {
                "Read these options from a file, without hyphens: size = 2GB",
                "Options on the command line take precedence."
            })
    private @Nullable Path configuration;

    private volatile @Nullable Accelerator accelerator;

    @Override
    void check() {
        super.check();
        if (size < 1 || size > Runtime.getRuntime().maxMemory() / 4 * 3) {
            throw wrongUsage("--size must be above 0, and at most three quarters of the heap of "
                    + Runtime.getRuntime().maxMemory() / 1_000_000 + "MB; JAVA_OPTS=-Xmx8g raises that");
        } else if (Stream.of(itemTime, queryTime).anyMatch(time -> time.isNegative() || time.compareTo(LONGEST) > 0)) {
            throw wrongUsage("--item-ttl and --query-ttl must be from 0s to 1d");
        } else if (maxRate < 0) {
            throw wrongUsage("--max-rate must be a number of requests, or 0 for no limit");
        } else if (certificates.fault(listen) != null) {
            throw wrongUsage(String.valueOf(certificates.fault(listen)));
        } else if (listen == null && (!join.isEmpty() || advertised != null || certificates.certificates() != null)) {
            throw wrongUsage("a node of a group needs --listen, where the other nodes reach it");
        } else if (listen != null
                && (!join.contains(address()) || join.stream().distinct().count() < Math.max(3, join.size()))) {
            throw wrongUsage("--join must name three or more different nodes, and " + address()
                    + " among them; two cannot lose one");
        }
        EndpointAddress unused = upstream();
    }

    private @Nullable HostAndPort address() {
        return advertised == null ? listen : advertised;
    }

    private EndpointAddress upstream() {
        try {
            return new EndpointAddress(upstream, Map.of());
        } catch (IllegalArgumentException wrong) {
            throw wrongUsage("--upstream: " + wrong.getMessage());
        }
    }

    @Override
    ItemStore openStore() throws IOException {
        ItemStore store = closeAtStop(upstream().open());
        Capabilities unused = store.capabilities();
        Accelerator started = Accelerator.start(
                store,
                new CacheOptions(size, itemTime, queryTime, !ignoresStreams),
                maxRate,
                listen == null ? null : group());
        accelerator = started;
        CacheMetrics.register(metrics(), started);
        return started.store();
    }

    private GroupOptions group() throws IOException {
        Path directory = data == null ? Files.createTempDirectory("partita-cache") : Files.createDirectories(data);
        if (data == null) {
            closeAtStop(() -> TemporaryDirectory.remove(directory));
        }
        ClusterSecret secret = secret();
        if (secret.exists() && certificates.certificates() == null) {
            secret.require();
        }
        return new GroupOptions(
                address(),
                listen,
                join,
                directory.resolve("group"),
                SecuredNetwork.secure(
                        MessagingOptions.of(GroupOptions.NAME).withSecret(secret),
                        certificates.certificates(),
                        directory.resolve("transport.p12")));
    }

    @Override
    void configure(ServerOptions.Builder server) {
        // The store behind the cache has the delays of tables, the buckets and the sessions.
        server.maxSessions(0);
    }

    @Override
    @Nullable
    String obstacle() {
        Accelerator started = accelerator;
        return started == null ? "the cache is starting" : started.obstacle();
    }

    @Override
    @Nullable
    Path data() {
        return data;
    }

    @Override
    String description() {
        return "a cache of " + size / 1_000_000 + " MB in front of " + upstream()
                + (listen == null
                        ? ""
                        : ", in a group of " + join.size()
                                + (certificates.certificates() == null ? ", no encryption between nodes" : ""))
                + (configuration == null ? "" : ", settings from " + configuration);
    }
}
