package io.partita.tck.sql.entity;

import io.partita.tck.sql.golden.home.ServerHome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The same in the sessions of a server, in the other dialect. */
@Tag("extended")
class EntityRulesInSessionsTest extends EntityRulesTest {
    private final ServerHome home = new ServerHome();

    @Override
    String database() {
        return home.open() + "?execution=server&dialect=postgresql&";
    }

    @AfterEach
    @Override
    void close() throws Exception {
        super.close();
        home.close();
    }
}
