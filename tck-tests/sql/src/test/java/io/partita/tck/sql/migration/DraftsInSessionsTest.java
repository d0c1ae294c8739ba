package io.partita.tck.sql.migration;

import io.partita.tck.sql.golden.ServerHome;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The same in the sessions of a server, and under a prefix. */
@Tag("extended")
class DraftsInSessionsTest extends DraftsTest {
    private final ServerHome home = new ServerHome();

    @Override
    String database() {
        return home.open() + "?execution=server&tablePrefix=shop_&";
    }

    @AfterEach
    @Override
    void close() throws SQLException {
        super.close();
        home.close();
    }
}
