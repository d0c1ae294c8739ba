package io.partita.shell.server;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.http.Certificates;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.StoreLease;
import io.partita.pgwire.ListenerLimits;
import io.partita.pgwire.PostgresqlListener;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.GatewayEntrance;
import io.partita.shell.options.CreationNotice;
import io.partita.shell.session.DatabaseAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita gateway}: PostgreSQL's protocol in front of any database that the driver reaches. */
@Command(
        name = "gateway",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Lets PostgreSQL's clients and BI tools reach a database, also at Amazon DynamoDB.",
        footer = {
            "",
            "A client signs in with the id of an access key as its user, and the secret as",
            "its password.",
            "",
            "Examples:",
            "  partita gateway dynamodb://eu-central-1 -P readOnly=true",
            "  partita gateway dynamodb://eu-central-1 --no-auth -P profile=reports",
            "  partita gateway ./data --no-auth --port 5433",
            "",
            "Exit codes: 130 stopped by Ctrl-C, 143 by kill, 1 failed, 2 wrong usage."
        })
public final class GatewayCommand implements Callable<Integer> {
    /** The bounds where reads cost money. */
    private static final long BILLED_UNITS_PER_HOUR = 1_000_000;

    private static final String BILLED_UNITS_PER_STATEMENT = "100000";

    @Spec
    private CommandSpec specification;

    @Parameters(
            paramLabel = "URL",
            description = "The database: dynamodb://REGION, //HOST:PORT, a directory, or a JDBC URL.")
    private String url;

    @Option(
            names = {"--port", "--pg-port"},
            paramLabel = "PORT",
            defaultValue = "5432",
            description = "The port for clients; 0 takes any free port. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description =
                    "The address for clients. The default, ${DEFAULT-VALUE}, admits only this machine; others need TLS.")
    private InetAddress host;

    @Mixin
    private CertificateOptions certificates = new CertificateOptions();

    @Option(
            names = "--no-auth",
            description = "Admit every client of this machine, with the gateway's own credentials.")
    private boolean withoutAuthentication;

    @Option(
            names = {"-P", "--property"},
            paramLabel = "NAME=VALUE",
            description =
                    "A property of all sessions, such as scanLimitUnits=50000 or readOnly=true. With dynamodb://, maxReadUnits is "
                            + BILLED_UNITS_PER_STATEMENT + " by default.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Mixin
    @SuppressWarnings("UnusedVariable") // Picocli calls it.
    private EditionOption edition = new EditionOption();

    @Option(names = "--allow-loosening", description = PostgresqlOptions.LOOSENING)
    private boolean allowsLoosening;

    @Option(
            names = "--read-units-per-hour",
            paramLabel = "N",
            description = "The read units of all sessions together; 0 for no bound. Default: " + BILLED_UNITS_PER_HOUR
                    + " with dynamodb://, else 0.")
    private @Nullable Long unitsPerHour;

    @Option(
            names = "--max-sessions",
            paramLabel = "N",
            defaultValue = "" + ServerOptions.MAX_SESSIONS,
            description = "The most sessions at a time. Default: ${DEFAULT-VALUE}")
    private int maxSessions;

    @Mixin
    private SessionFlags sessions = new SessionFlags();

    @Override
    public Integer call() throws InterruptedException {
        check();
        DatabaseAddress address = address();
        CountDownLatch closed = new CountDownLatch(1);
        try (GatewayEntrance entrance = entrance(address)) {
            // The lease tests the gateway's own credentials, and keeps the database open between clients.
            CreationNotice notice = new CreationNotice(address.directory());
            StoreLease lease = withoutAuthentication ? address.lease() : null;
            try (lease) {
                notice.report(this::note);
                serve(address, entrance, closed);
            }
            return 0;
        } catch (IOException | SQLException | StoreException failure) {
            note(String.valueOf(failure.getMessage()));
            return 1;
        } finally {
            closed.countDown();
        }
    }

    private void check() {
        if (!host.isLoopbackAddress() && withoutAuthentication) {
            throw wrongUsage(
                    "--no-auth admits every client: use it only with a --host that other machines cannot reach, such as 127.0.0.1");
        } else if (certificates.fault(host) != null) {
            throw wrongUsage(String.valueOf(certificates.fault(host)));
        } else if (port < 0 || port > 65_535) {
            throw wrongUsage("--port must be from 0 to 65535");
        } else if (sessions.fault() != null) {
            throw wrongUsage(String.valueOf(sessions.fault()));
        } else if (maxSessions < 1 || (unitsPerHour != null && unitsPerHour < 0)) {
            throw wrongUsage("--max-sessions takes a number from 1, and --read-units-per-hour one from 0");
        }
    }

    private DatabaseAddress address() {
        try {
            if (isBilled(DatabaseAddress.of(url, properties))) {
                properties.putIfAbsent(ConnectionProperty.MAX_READ_UNITS.propertyName(), BILLED_UNITS_PER_STATEMENT);
            }
            DatabaseAddress address = DatabaseAddress.of(url, properties).shared("gateway");
            return withoutAuthentication ? address.withKeyOf(System.getenv()) : address;
        } catch (IllegalArgumentException wrong) {
            throw wrongUsage(String.valueOf(wrong.getMessage()));
        }
    }

    private static boolean isBilled(DatabaseAddress address) {
        return address.toString().contains("partita:dynamodb://");
    }

    private GatewayEntrance entrance(DatabaseAddress address) {
        try {
            return new GatewayEntrance(
                    address.url(), address.properties(), !withoutAuthentication, sessions.rules(maxSessions));
        } catch (SQLException wrong) {
            throw wrongUsage(String.valueOf(wrong.getMessage()));
        }
    }

    /** Listens until the process is asked to stop. The process then waits until all is closed. */
    private void serve(DatabaseAddress address, GatewayEntrance entrance, CountDownLatch closed)
            throws IOException, InterruptedException {
        Certificates tls = certificates.open();
        long allowance = Objects.requireNonNullElse(unitsPerHour, isBilled(address) ? BILLED_UNITS_PER_HOUR : 0L);
        PostgresqlListener.Options options = new PostgresqlListener.Options(
                entrance,
                new CostRules(allowsLoosening, allowance, "--", System::nanoTime),
                tls == null ? null : tls::secure,
                ListenerLimits.DEFAULT);
        try (PostgresqlListener listener = PostgresqlListener.open(new InetSocketAddress(host, port), options)) {
            CountDownLatch stopping = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(stopping, closed), "partita-stop"));
            PrintWriter output = specification.commandLine().getOut();
            output.println("Partita answers PostgreSQL's protocol for " + address + ".");
            if (allowance > 0) {
                output.println(
                        "All sessions together may read " + allowance + " units an hour (--read-units-per-hour).");
            }
            output.println(PostgresqlOptions.greeting(listener, !withoutAuthentication, properties));
            output.flush();
            stopping.await();
        }
    }

    private static void stop(CountDownLatch stopping, CountDownLatch closed) {
        stopping.countDown();
        try {
            closed.await();
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    private void note(String text) {
        PrintWriter errors = specification.commandLine().getErr();
        errors.println(ControlCharacters.escapedLines("partita: " + text));
        errors.flush();
    }

    private ParameterException wrongUsage(String message) {
        return new ParameterException(specification.commandLine(), message);
    }
}
