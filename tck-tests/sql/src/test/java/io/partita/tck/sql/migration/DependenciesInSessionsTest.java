package io.partita.tck.sql.migration;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import org.junit.jupiter.api.Tag;

/** The same in the sessions of a server. */
@Tag("extended")
class DependenciesInSessionsTest extends DependenciesTest {
    @Override
    Home home() {
        return new ServerHome();
    }
}
