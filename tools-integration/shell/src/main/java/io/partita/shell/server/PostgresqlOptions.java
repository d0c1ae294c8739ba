package io.partita.shell.server;

import io.partita.engine.api.scope.Databases;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.http.Certificates;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.pgwire.ListenerLimits;
import io.partita.pgwire.PostgresqlListener;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.ServerEntrance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The port of a server or node for PostgreSQL's clients. */
final class PostgresqlOptions {
    static final String LOOSENING = "Let sessions loosen the scan policy and the budgets, by SET or by hints.";

    @Option(
            names = "--pg-port",
            paramLabel = "PORT",
            description = "A port for PostgreSQL's clients, such as 5432; 0 takes any free port. Default: none.")
    private @Nullable Integer port;

    @Option(
            names = "--pg-property",
            paramLabel = "NAME=VALUE",
            description =
                    "A property of their sessions, such as scanPolicy=allow, maxReadUnits=50000 or readOnly=true.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--pg-allow-loosening", description = LOOSENING)
    private boolean allowsLoosening;

    @Option(
            names = "--pg-read-units-per-hour",
            paramLabel = "N",
            description = "The read units of all these sessions together. Default: no bound.")
    private long unitsPerHour;

    @Mixin
    @SuppressWarnings("UnusedVariable") // Picocli calls it.
    private EditionOption edition = new EditionOption();

    private ConnectionSettings settings = ConnectionSettings.DEFAULT;

    /** Reads the options, and returns what is wrong with them, or null. */
    @Nullable
    String check(int maxSessions) {
        if (port == null && (!properties.isEmpty() || allowsLoosening || unitsPerHour != 0)) {
            return "the other options that begin with --pg- need --pg-port";
        }
        if (port == null) {
            return null;
        } else if (port < 0 || port > 65_535) {
            return "--pg-port must be from 0 to 65535";
        } else if (maxSessions == 0) {
            return "--pg-port needs sessions; raise --max-sessions";
        } else if (unitsPerHour < 0) {
            return "--pg-read-units-per-hour takes a number from 0";
        }
        try {
            settings = ServerEntrance.settings(properties);
            return null;
        } catch (SQLException wrong) {
            return "--pg-property: " + wrong.getMessage();
        }
    }

    /** Opens the port beside that of a server. Returns null if none was asked for. */
    @Nullable
    PostgresqlListener open(PartitaServer server, ServerOptions options) throws IOException {
        Certificates certificates = options.certificates();
        return port == null
                ? null
                : PostgresqlListener.open(
                        new InetSocketAddress(options.address().getAddress(), port),
                        new PostgresqlListener.Options(
                                new ServerEntrance(Objects.requireNonNull(server.sessions()), settings),
                                new CostRules(allowsLoosening, unitsPerHour, "--pg-", System::nanoTime),
                                certificates == null ? null : certificates::secure,
                                ListenerLimits.DEFAULT));
    }

    String greeting(PostgresqlListener listener, boolean asksForKeys) {
        return greeting(listener, asksForKeys, properties);
    }

    /** The line that tells how to connect. */
    static String greeting(PostgresqlListener listener, boolean asksForKeys, Map<String, String> properties) {
        String database = properties.getOrDefault(ConnectionProperty.DATABASE.propertyName(), Databases.DEFAULT);
        InetAddress host = listener.address().getAddress();
        return "PostgreSQL: psql -h " + (host.isAnyLocalAddress() ? "localhost" : host.getHostAddress()) + " -p "
                + listener.address().getPort()
                + (asksForKeys
                        ? " -U ACCESS_KEY_ID " + database + " (the password is the secret of the key)"
                        : " " + database);
    }
}
