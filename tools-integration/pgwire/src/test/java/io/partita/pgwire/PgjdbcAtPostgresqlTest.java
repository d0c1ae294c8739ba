package io.partita.pgwire;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Shows that the contract expects what PostgreSQL does. */
@Tag("postgresql")
class PgjdbcAtPostgresqlTest extends PgjdbcContract {
    private PostgreSqlServer server;

    @BeforeAll
    void start() throws IOException {
        server = PostgreSqlServer.start();
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    @Override
    Connection connect(String properties) throws SQLException {
        return server.connect(properties);
    }
}
