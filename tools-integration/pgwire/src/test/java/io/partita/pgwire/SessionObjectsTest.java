package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.pgwire.signin.Entrance;
import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contracts of namespaces and of activity, on each way to a database. */
class SessionObjectsTest {

    abstract static class Served extends ActivityContract {
        final ServedPorts ports = new ServedPorts();
        private PostgresqlListener listener;

        Entrance entrance() throws SQLException {
            return ports.own(Map.of());
        }

        @BeforeAll
        void start() throws IOException, SQLException {
            listener = ports.listen(entrance());
        }

        @AfterAll
        void stop() throws IOException {
            ports.close();
        }

        @Override
        Connection connect(String database) throws SQLException {
            return ServedPorts.connect(listener, "PGDBNAME=" + database);
        }
    }

    @Nested
    @Tag("ci")
    class AtPort extends Served {}

    @Nested
    @Tag("extended")
    class AtGateway extends Served {
        @Override
        Entrance entrance() throws SQLException {
            return ports.gateway(Map.of("execution", "driver"), false);
        }
    }

    @Nested
    @Tag("extended")
    class InSession extends Served {
        @Override
        Connection connect(String database) throws SQLException {
            return DriverManager.getConnection(
                    ports.url() + "&dialect=postgresql&tablePrefix=app_&database=" + database);
        }
    }

    @Nested
    @Tag("ci")
    class Embedded extends NamespaceContract {
        @Override
        Connection connect(String database) throws SQLException {
            return DriverManager.getConnection("jdbc:partita:mem:namespaces?dialect=postgresql&database=" + database);
        }
    }

    @Nested
    @Tag("postgresql")
    class AtPostgresql extends ActivityContract {
        /** PostgreSQL copies no database that is in use. */
        @Test
        @Override
        void aCopyOfATemplateSharesNoLaterWriteSequenceViewOrLock() {
            assertThat(run(root, "CREATE DATABASE twin TEMPLATE shop")).isEqualTo("!55006");
        }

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
        Connection connect(String database) throws SQLException {
            return server.connect("PGDBNAME=" + database);
        }
    }
}
