package io.partita.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.session.SessionRules;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.observation.RequestLog;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Observer;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.Entrance;
import io.partita.pgwire.signin.GatewayEntrance;
import io.partita.pgwire.signin.ServerEntrance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** A server in memory, and the listeners that a test opens before it. It collects all that is logged meanwhile. */
final class ServedPorts implements AutoCloseable {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** No honest client is too slow for these, even on a busy machine. */
    static final ListenerLimits PATIENT = new ListenerLimits(256, Duration.ofMinutes(5), Duration.ofMinutes(5));

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final List<PostgresqlListener> listeners = new ArrayList<>();
    private final List<GatewayEntrance> gateways = new ArrayList<>();
    private final java.util.logging.Logger logger = java.util.logging.Logger.getLogger("io.partita");
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
    private final PartitaServer server;

    ServedPorts() {
        this(Authentication.NONE, SessionRules.of(100));
    }

    ServedPorts(Authentication authentication, SessionRules rules) {
        logger.addHandler(handler);
        RequestLog requests = new RequestLog(InstantSource.system(), line -> log.writeBytes(line.getBytes(UTF_8)));
        try {
            server = PartitaServer.open(
                    store,
                    ServerOptions.builder(ANY_PORT, authentication)
                            .sessions(rules)
                            .observer(authentication == Authentication.NONE ? Observer.NONE : requests)
                            .build());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    ItemStore store() {
        return store;
    }

    String url() {
        return "jdbc:partita://127.0.0.1:" + server.address().getPort() + "?silenceTimeout=60";
    }

    Entrance own(Map<String, String> properties) throws SQLException {
        return new ServerEntrance(server.sessions(), ServerEntrance.settings(properties));
    }

    Entrance gateway(Map<String, String> properties, boolean asksForKeys) throws SQLException {
        GatewayEntrance gateway = new GatewayEntrance(url(), properties, asksForKeys, SessionRules.of(100));
        gateways.add(gateway);
        return gateway;
    }

    static CostRules fixedCosts() {
        return new CostRules(false, 0, "--pg-", System::nanoTime);
    }

    PostgresqlListener listen(Entrance entrance) throws IOException {
        return listen(new PostgresqlListener.Options(entrance, fixedCosts(), null, PATIENT));
    }

    PostgresqlListener listen(PostgresqlListener.Options options) throws IOException {
        PostgresqlListener listener = PostgresqlListener.open(ANY_PORT, options);
        listeners.add(listener);
        return listener;
    }

    String log() {
        handler.flush();
        return log.toString(UTF_8);
    }

    static Connection connect(PostgresqlListener listener, String properties) throws SQLException {
        return connect(listener, properties, "anna", "");
    }

    static Connection connect(PostgresqlListener listener, String properties, String user, String password)
            throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + listener.address().getPort()
                        + "/partita?connectTimeout=120&sslResponseTimeout=120000&" + properties,
                user,
                password);
    }

    /** What statements answer, one after the other: rows as {@code 1,a/2,b}, a count as {@code #1}, an error as {@code !23505}. */
    static String run(Connection connection, String... statements) {
        StringJoiner answers = new StringJoiner(" ");
        for (String text : statements) {
            try (Statement statement = connection.createStatement()) {
                answers.add(
                        statement.execute(text) ? rows(statement.getResultSet()) : "#" + statement.getUpdateCount());
            } catch (SQLException failure) {
                answers.add("!" + failure.getSQLState());
            }
        }
        return answers.toString();
    }

    static String rows(ResultSet result) throws SQLException {
        StringJoiner rows = new StringJoiner("/");
        while (result.next()) {
            StringJoiner row = new StringJoiner(",");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                row.add(result.getString(i));
            }
            rows.add(row.toString());
        }
        return rows.toString();
    }

    @Override
    public void close() throws IOException {
        for (PostgresqlListener listener : listeners) {
            listener.close();
        }
        gateways.forEach(GatewayEntrance::close);
        server.close();
        store.close();
        logger.removeHandler(handler);
    }
}
