package io.partita.shell.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.ClusterSecret;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.access.CredentialsRefresh;
import io.partita.engine.server.access.SignedAuthentication;
import io.partita.engine.server.http.HttpLimits;
import io.partita.engine.server.http.HttpListener;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.IdentityException;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.engine.server.metrics.RequestMetrics;
import io.partita.engine.server.observation.JsonLogLines;
import io.partita.engine.server.observation.Management;
import io.partita.engine.server.observation.RequestLog;
import io.partita.engine.server.policy.PolicyScope;
import io.partita.engine.server.protocol.AllowedOrigins;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Observer;
import io.partita.engine.server.protocol.RouterAddress;
import io.partita.shell.options.AccountOption;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that answers the DynamoDB protocol in front of a store until the process is stopped. */
abstract class ServingCommand implements Callable<Integer> {
    private static final Logger LOG = System.getLogger(ServingCommand.class.getName());
    private static final Duration LOOK_AT_USERS = Duration.ofSeconds(1);

    @Spec
    private CommandSpec specification;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8000",
            description = "The port for clients; 0 takes any free port. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description =
                    "The address for clients. The default, ${DEFAULT-VALUE}, admits only this machine; 0.0.0.0 admits all.")
    private InetAddress host;

    @Mixin
    private UserOptions users = new UserOptions();

    @Option(
            names = "--region",
            paramLabel = "REGION",
            defaultValue = "us-east-1",
            description = "The name of this region, as in the names (ARNs) of tables. Default: ${DEFAULT-VALUE}")
    private String region;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            converter = AccountOption.class,
            defaultValue = ServerOptions.ACCOUNT,
            description = "The account in the names (ARNs) of tables and users, twelve digits. Policies refer to it."
                    + " Default: ${DEFAULT-VALUE}")
    private String account;

    @Mixin
    private CertificateOptions certificates = new CertificateOptions();

    @Option(
            names = "--management-port",
            paramLabel = "PORT",
            description = "A port of this machine for /health, /ready and /metrics (Prometheus). Default: none.")
    private @Nullable Integer managementPort;

    @Option(names = "--request-log", description = "Write each request to standard output, as a line of JSON.")
    private boolean requestLog;

    @Option(names = "--json-log", description = "Write log messages to standard error as lines of JSON.")
    private boolean jsonLog;

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            defaultValue = "4096",
            description = "The most client connections at a time. Default: ${DEFAULT-VALUE}")
    private int maxConnections;

    /** What was opened, closed in reverse. */
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private final PrometheusRegistry metrics = new PrometheusRegistry();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable PartitaServer server;
    private volatile @Nullable StoreException failure;

    /** The store whose requests are answered; closed when the process is stopped. */
    abstract ItemStore openStore() throws IOException;

    /** Adds the options of the server that belong to this kind of store. */
    abstract void configure(ServerOptions.Builder server);

    /** Opens further ports beside the server, and returns the lines that announce them. */
    List<String> openBeside(PartitaServer server, ServerOptions options) throws IOException {
        return List.of();
    }

    /** Has something closed when the process stops, after all that is opened later. */
    final <T extends AutoCloseable> T closeAtStop(T part) {
        opened.push(part);
        return part;
    }

    final String region() {
        return region;
    }

    /** The directory of the data, or null if they are in memory. */
    abstract @Nullable Path data();

    /** Where the data is, for people. */
    abstract String description();

    /** @throws ParameterException if what was asked for does not go together */
    void check() {
        if (users.isWithoutAuthentication() && !host.isLoopbackAddress()) {
            throw wrongUsage(
                    "--no-auth admits every client: use it only with a --host that other machines cannot reach,"
                            + " such as 127.0.0.1");
        } else if (certificates.fault(host) != null) {
            throw wrongUsage(String.valueOf(certificates.fault(host)));
        }
        try {
            users.originsOr(AllowedOrigins.LOCAL);
        } catch (IllegalArgumentException noOrigin) {
            throw wrongUsage("--allow-origin: " + noOrigin.getMessage());
        }
    }

    /** What operators are told beside the requests. */
    final PrometheusRegistry metrics() {
        return metrics;
    }

    final ParameterException wrongUsage(String message) {
        return new ParameterException(specification.commandLine(), message);
    }

    @Override
    public final Integer call() throws Exception {
        check();
        if (jsonLog) {
            JsonLogLines.install();
        }
        PrintWriter output = specification.commandLine().getOut();
        try {
            start(output);
        } catch (IOException | StoreException | IdentityException failure) {
            return failed(failure);
        }
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            closeAll();
                            stopped.countDown();
                        },
                        "partita-stop"));
        stopped.await();
        StoreException cause = failure;
        return cause == null ? 0 : failed(cause);
    }

    private int failed(Exception cause) {
        closeAll();
        PrintWriter errors = specification.commandLine().getErr();
        errors.println(ControlCharacters.escapedLines("partita: " + cause.getMessage()));
        errors.flush();
        return 1;
    }

    /** Ends the command. */
    final void stopBecause(StoreException cause) {
        failure = cause;
        stopped.countDown();
    }

    /** Why this process does not yet do what it is there for, if it depends on others; null if it does. */
    @Nullable
    String obstacle() {
        return null;
    }

    /** Why a store that answers cannot serve all its tables, or null. */
    @Nullable
    String obstacleOf(ItemStore store) {
        return null;
    }

    /** Who answers clients of the same store, this process first; empty if it is alone. */
    List<RouterAddress> routers() {
        return List.of();
    }

    /** Where clients reach this process, or null if that is not known before it listens. */
    final @Nullable HostAndPort clients(String hostIfAny) {
        String reached = host.isAnyLocalAddress() ? hostIfAny : host.getHostAddress();
        return port == 0 ? null : new HostAndPort(reached.contains(":") ? "[" + reached + "]" : reached, port);
    }

    final void note(String text) {
        if (jsonLog) {
            LOG.log(Level.INFO, text);
        } else {
            specification.commandLine().getErr().println(ControlCharacters.escapedLines("partita: " + text));
            specification.commandLine().getErr().flush();
        }
    }

    private void start(PrintWriter output) throws IOException {

        ItemStore store = closeAtStop(openStore());

        Observer observer = observer(output);
        HttpListener management = managementPort == null ? null : manage(managementPort, store);
        FirstUser firstUser = new FirstUser(TerminalOutput.isTerminal());
        Authentication authentication = users.isWithoutAuthentication() ? Authentication.NONE : signed(firstUser);
        InetSocketAddress address = new InetSocketAddress(host, port);
        ServerOptions.Builder options = ServerOptions.builder(address, authentication)
                .region(region)
                .account(account)
                .certificates(certificates.open())
                .limits(HttpLimits.DEFAULT.withConnections(maxConnections))
                .observer(observer)
                .routers(this::routers)
                .origins(users.originsOr(ServerOptions.defaultOrigins(authentication)));
        configure(options);
        PartitaServer started = PartitaServer.open(store, options.build());
        opened.push(started);
        List<String> beside = openBeside(started, options.build());
        server = started;
        greet(output, started.address(), firstUser);
        beside.forEach(output::println);
        if (management != null) {
            output.println("Management: http://127.0.0.1:"
                    + management.address().getPort() + " has /health, /ready and /metrics.");
        }
        output.flush();
    }

    /** Opened before the server and closed behind it, so that it says when the server is not ready. */
    private HttpListener manage(int port, ItemStore store) throws IOException {

        Management management = new Management(metrics, () -> obstacle(store));
        HttpListener listener = HttpListener.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                management,
                HttpLimits.DEFAULT.withConnections(64).withWorkers(2, 64),
                null);
        opened.push(listener);
        return listener;
    }

    private int connections() {
        PartitaServer started = server;
        return started == null ? 0 : started.connections();
    }

    /** Null if it takes requests, and its store answers. */
    private @Nullable String obstacle(ItemStore store) {
        PartitaServer started = server;
        if (started == null || !started.isListening()) {
            return "the server does not accept requests yet";
        }
        String obstacle = obstacle();
        if (obstacle != null) {
            return obstacle;
        }
        try {
            store.listTables();
            return obstacleOf(store);
        } catch (StoreException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Observer observer(PrintWriter output) {
        Observer counting = managementPort == null ? Observer.NONE : new RequestMetrics(metrics, this::connections);
        if (!requestLog) {
            return counting;
        }
        RequestLog log = new RequestLog(InstantSource.system(), line -> {
            output.println(line);
            output.flush();
        });
        return exchange -> {
            counting.answered(exchange);
            log.answered(exchange);
        };
    }

    /** The users of this process, or null if it admits all clients. */
    final @Nullable CredentialsFile credentials() throws IOException {
        return users.isWithoutAuthentication() ? null : users.file(data());
    }

    /** What this process proves to its peers. A node reads it after it has accepted its directory, so no key is written into a foreign one. */
    final ClusterSecret secret() throws IOException {
        CredentialsFile folder = credentials();
        return folder == null
                ? ClusterSecret.none()
                : ClusterSecret.of(
                        () -> {
                            try {
                                return folder.createKey().clusterSecret();
                            } catch (IOException | IdentityException failure) {
                                throw new StoreException(
                                        ErrorCode.VALIDATION, String.valueOf(failure.getMessage()), failure);
                            }
                        },
                        new SecureRandom());
    }

    /** What keeps the users current if it runs every second. */
    Runnable refreshOf(CredentialsFile folder, LiveIdentities identities) {
        return new CredentialsRefresh(identities);
    }

    /** Why the users may be out of date, or null. */
    @Nullable
    String doubtOfUsers() {
        return null;
    }

    private Authentication signed(FirstUser firstUser) throws IOException {
        CredentialsFile folder = users.file(data());
        LiveIdentities identities = firstUser.open(folder, new PolicyScope(region, account));
        ScheduledExecutorService looking = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "partita-users");
            thread.setDaemon(true);
            return thread;
        });
        opened.push(looking::shutdownNow);
        Runnable refresh = refreshOf(folder, identities);
        BackgroundLoop.Round round = () -> {
            refresh.run();
            return LOOK_AT_USERS;
        };
        new BackgroundLoop(looking, round, failure -> LOOK_AT_USERS).wakeAfter(LOOK_AT_USERS);
        return new SignedAuthentication(identities, InstantSource.system(), region, this::doubtOfUsers);
    }

    private void greet(PrintWriter output, InetSocketAddress address, FirstUser firstUser) {
        String shown = address.getAddress().isAnyLocalAddress() ? "localhost" : host.getHostAddress();
        String hostAndPort = (shown.contains(":") ? "[" + shown + "]" : shown) + ":" + address.getPort();
        String url = (certificates.areGiven() ? "https://" : "http://") + hostAndPort;
        output.println(
                "Partita answers the DynamoDB protocol at " + url + " (region " + region + ", " + description() + ").");
        for (String line : firstUser.lines()) {
            output.println(line);
        }
        if (users.isWithoutAuthentication()) {
            output.println("Clients need no valid access key (--no-auth).");
        }
        output.println("Try: aws dynamodb list-tables --endpoint-url " + url + " --region " + region
                + (users.isWithoutAuthentication() ? " --no-sign-request" : ""));

        output.println("JDBC: jdbc:partita://" + hostAndPort + (certificates.areGiven() ? "?tls=true" : ""));
    }

    private synchronized void closeAll() {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception failure) {
                LOG.log(Level.ERROR, "closing failed", failure);
            }
        }
    }
}
