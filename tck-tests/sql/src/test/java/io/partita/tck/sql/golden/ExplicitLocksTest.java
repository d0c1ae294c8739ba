package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** LOCK TABLE, advisory locks and SET lock_timeout, between a connection with a session and one without. */
class ExplicitLocksTest extends TwoConnections {
    @Override
    Home home() {
        return new ServerHome();
    }

    @Override
    String properties(int connection) {
        return "&writeLocks=true" + (connection == 0 ? "" : "&execution=driver");
    }

    private static boolean is(Connection connection, String call) throws SQLException {
        return number(connection, "SELECT CASE WHEN " + call + " THEN 1 ELSE 0 END") == 1;
    }

    @Test
    void aTableLockAndItsWritersWaitForEachOther() throws SQLException {
        assertFails("25P01", one, "LOCK rooms");
        run(other, "SET lock_timeout = '5ms'");
        run(one, "BEGIN", "SAVEPOINT s", "LOCK TABLE ONLY public.rooms, bookings IN SHARE MODE");
        assertFails("55P03", other, "INSERT INTO bookings VALUES (1, 1)", "DELETE FROM rooms");
        run(other, "BEGIN", "SELECT * FROM rooms", "LOCK rooms IN SHARE MODE NOWAIT");
        run(one, "ROLLBACK TO s");
        run(other, "INSERT INTO bookings VALUES (1, 1)");
        assertFails("55P03", one, "LOCK bookings NOWAIT");
        run(one, "SET LOCAL lock_timeout TO 1");
        assertFails("55P03", one, "UPDATE rooms SET n = 1");
        run(other, "COMMIT", "RESET lock_timeout");
        run(one, "LOCK rooms, bookings", "UPDATE rooms SET n = 1", "COMMIT");
    }

    @Test
    void newRowsWithoutAKeyWaitOnlyForTheLockOfTheirTable() throws SQLException {
        run(one, "CREATE TABLE visits (room INT)", "BEGIN", "INSERT INTO visits VALUES (1)");
        run(other, "SET lock_timeout = '5ms'", "BEGIN", "INSERT INTO visits VALUES (1), (1)");
        assertFails("55P03", one, "LOCK visits NOWAIT");

        run(other, "COMMIT");
        run(one, "LOCK visits", "UPDATE visits SET room = 2");
        assertFails("55P03", other, "INSERT INTO visits VALUES (3)", "INSERT INTO visits VALUES (3), (4)");

        run(one, "COMMIT");
        assertThat(number(other, "SELECT SUM(room) FROM visits")).isEqualTo(6);
    }

    @Test
    void theLockOfAConnectionCountsAndOutlastsTransactions() throws SQLException {
        run(
                one,
                "BEGIN",
                "SELECT pg_advisory_lock(7), pg_catalog.pg_advisory_lock(7), pg_advisory_lock_shared(8)",
                "ROLLBACK");
        assertThat(is(one, "pg_advisory_unlock(7)")).isTrue();
        assertThat(is(other, "pg_try_advisory_lock(7) OR pg_advisory_unlock(7)"))
                .isFalse();
        assertThat(is(other, "pg_try_advisory_xact_lock(8)")).isFalse();
        assertThat(is(other, "pg_try_advisory_xact_lock(0, 7) AND pg_try_advisory_xact_lock_shared(8)"))
                .isTrue();
        assertThat(is(one, "pg_advisory_unlock(7)")).isTrue();
        assertThat(is(other, "pg_try_advisory_lock(7)")).isTrue();
        run(one, "SELECT pg_advisory_unlock_all()", "SET lock_timeout = 1");
        assertFails("55P03", one, "SELECT pg_advisory_xact_lock(7)");
        assertThat(is(other, "pg_try_advisory_lock(8)")).isTrue();
        other.close();
        assertThat(is(one, "pg_try_advisory_lock(7)")).isTrue();
    }

    @Test
    void theDialectPostgresqlLocksByDefault() throws SQLException {
        try (Connection strict = DriverManager.getConnection(url + "&dialect=postgresql")) {
            run(strict, "BEGIN", "SELECT n FROM rooms WHERE id = 1 FOR UPDATE", "DELETE FROM rooms WHERE id = 2");
            assertThat(number(other, "SELECT id FROM rooms FOR UPDATE SKIP LOCKED"))
                    .isEqualTo(-1);
        }
    }

    @Test
    void mistakesAreRefused() {
        assertFails(
                "42601",
                one,
                "LOCK",
                "LOCK TABLE rooms,",
                "LOCK rooms IN ODD MODE",
                "SET lock_timeout = -1",
                "SET lock_timeout = 'soon'");
        assertFails("42P01", one, "LOCK TABLE nothing");
        assertFails("42000", one, "SELECT pg_advisory_lock()", "SELECT pg_advisory_unlock_all(1)");
        assertFails(
                "0AP02",
                one,
                "DELETE FROM rooms WHERE pg_try_advisory_lock(id)",
                "SELECT pg_advisory_lock(1), pg_advisory_xact_lock(2)");
    }
}
