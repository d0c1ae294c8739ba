package io.partita.tck.sql.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded schedules with locks, cursors, savepoints and definitions have outcomes that PostgreSQL could give. */
@Tag("postgresql")
class TwinSchedulesTest {
    private static final int STEPS = 80;
    private static PostgreSqlServer postgresql;

    @BeforeAll
    static void start() throws Exception {
        postgresql = PostgreSqlServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        postgresql.close();
    }

    static long[] seeds() {
        return Seeds.several(Integer.getInteger("twins.seeds", Level.pick(8, 100)))
                .toArray();
    }

    /** Every fourth seed runs at a server, where one connection has a session and the other has none. */
    @ParameterizedTest
    @MethodSource("seeds")
    void twoConnections(long seed) throws SQLException {
        boolean isRemote = seed % 4 == 0;
        Home home = isRemote ? new ServerHome() : new MemoryHome();
        String url = home.open() + "?dialect=postgresql&scanPolicy=allow&lockTimeout=0";
        String hasty = "options=-c%20lock_timeout=5";
        try (Connection first = postgresql.connect(hasty);
                Connection second = postgresql.connect(hasty);
                Connection one = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url + (isRemote ? "&execution=driver" : ""))) {
            assertThat(new TwinSchedule(
                                    new Random(seed),
                                    new TwinSchedule.Twins(first, one),
                                    new TwinSchedule.Twins(second, other))
                            .run(STEPS))
                    .as("the statements that have succeeded")
                    .isGreaterThan(STEPS / 8);
        } finally {
            home.close();
        }
    }
}
