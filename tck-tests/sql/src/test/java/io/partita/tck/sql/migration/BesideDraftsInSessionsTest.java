package io.partita.tck.sql.migration;

import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import org.junit.jupiter.api.Tag;

/** The same in the sessions of a server. */
@Tag("extended")
class BesideDraftsInSessionsTest extends BesideDraftsTest {
    @Override
    Home home() {
        return new ServerHome();
    }

    @Override
    boolean isOtherWaiting(Client observer) {
        return outcome(observer, "SELECT COUNT(*) FROM pg_locks WHERE NOT granted")
                .equals("1");
    }
}
