package io.partita.tck.sql.golden;

import io.partita.engine.api.session.SessionRules;
import io.partita.pgwire.ListenerLimits;
import io.partita.pgwire.PostgresqlListener;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.GatewayEntrance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** PostgreSQL's JDBC driver, connected to a gateway of its own in front of a database. */
public final class GatewayClient implements AutoCloseable {
    private static final ListenerLimits PATIENT = new ListenerLimits(8, Duration.ofMinutes(5), Duration.ofMinutes(5));

    private final GatewayEntrance entrance;
    private final PostgresqlListener listener;
    private final Connection connection;

    public GatewayClient(String url) throws IOException, SQLException {
        entrance = new GatewayEntrance(url, Map.of(), false, SessionRules.of(8));
        listener = PostgresqlListener.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new PostgresqlListener.Options(
                        entrance, new CostRules(false, 0, "--", System::nanoTime), null, PATIENT));
        connection = DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + listener.address().getPort()
                        + "/partita?connectTimeout=120&sslmode=disable",
                "anna",
                "");
    }

    public Connection connection() {
        return connection;
    }

    @Override
    public void close() throws IOException, SQLException {
        try (entrance;
                listener) {
            connection.close();
        }
    }
}
