package io.partita.pgwire;

import io.partita.pgwire.signin.Entrance;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same through a gateway, with a table prefix. */
@Tag("extended")
class PgjdbcAtGatewayTest extends PgjdbcAtServerTest {
    @Override
    Entrance entrance() throws SQLException {
        return ports.gateway(Map.of("tablePrefix", "bi."), false);
    }
}
