package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locking reads in a cluster whose leaders change. */
@Tag("cluster")
@Tag("extended")
class LocksAcrossLeadersTest extends TwoConnections {
    @TempDir
    private static Path directory;

    private static ClusterHome cluster;

    @BeforeAll
    static void start() {
        cluster = new ClusterHome(directory, 4);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Override
    Home home() {
        return cluster;
    }

    @Override
    String properties(int connection) {
        return "&writeLocks=true&silenceTimeout=60";
    }

    @Test
    void aHolderGoesOnAndItsRivalKeepsWaiting() throws Exception {
        String locking = "SELECT n FROM rooms WHERE id = 1 FOR UPDATE";
        run(
                one,
                "CREATE TABLE stays (id INT PRIMARY KEY, room INT REFERENCES rooms)",
                "SET lock_timeout = '20s'",
                "BEGIN",
                "SELECT n FROM rooms FOR UPDATE");
        together(2, (connection, number) -> {
            if (number == 0) {
                assertThat(number(connection, locking)).isEqualTo(7);
                return;
            }
            for (int node = 0; node < 3; node++) {
                cluster.deposeLeaders(node);
                assertFails("55P03", connection, locking + " NOWAIT");
                assertThat(number(connection, "SELECT id FROM rooms FOR SHARE SKIP LOCKED"))
                        .isEqualTo(-1);
                run(one, "INSERT INTO stays VALUES (" + node + ", 1)");
            }
            run(one, "UPDATE rooms SET n = 7 WHERE id = 1", "COMMIT");
        });
    }

    @Test
    void aMigrationKeepsItsNames() throws Exception {
        run(one, "BEGIN", "CREATE VIEW lobby AS SELECT 1 AS id", "CREATE TYPE floor AS ENUM ('ground')");
        run(other, "SET lock_timeout = '200ms'");
        for (int node = 0; node < 3; node++) {
            cluster.deposeLeaders(node);
            assertFails("55P03", other, "CREATE TABLE lobby (id INT PRIMARY KEY)");
            assertFails("55P03", other, "CREATE TYPE floor AS ENUM ('first')");
        }
        run(one, "COMMIT");
        assertThat(number(other, "SELECT id FROM lobby")).isOne();
    }

    @Test
    void aMigrationKeepsItsTables() throws Exception {
        run(one, "BEGIN", "ALTER TABLE rooms ADD beds INT", "UPDATE rooms SET n = 7, beds = 2 WHERE id = 1");
        run(other, "SET lock_timeout = '200ms'");
        for (int node = 0; node < 3; node++) {
            cluster.deposeLeaders(node);
            assertFails("55P03", other, "UPDATE rooms SET n = 100 WHERE id = 1");
            assertFails("55P03", other, "INSERT INTO rooms (id, n) VALUES (99, 100)");
            assertFails("55P03", other, "ALTER TABLE rooms ADD floor INT");
            run(one, "UPDATE rooms SET beds = beds + 1 WHERE id = 1");
        }
        run(one, "COMMIT");
        assertThat(number(other, "SELECT n * 10 + beds FROM rooms WHERE id = 1"))
                .isEqualTo(75);
        assertThat(number(other, "SELECT COUNT(*) FROM rooms WHERE n = 100")).isZero();
    }

    /** The rival's write gets the locks that the new leader does not know, and must still not overwrite the migration's. */
    @Test
    void aWriteThatBeginsAfterTheChangeOfLeaderLosesNoUpdate() throws Exception {
        run(one, "UPDATE rooms SET n = 0 WHERE id = 1");
        run(one, "BEGIN", "ALTER TABLE rooms ADD beds INT", "UPDATE rooms SET n = n + 1 WHERE id = 1");
        for (int node = 0; node < 3; node++) {
            cluster.deposeLeaders(node);
        }
        together(2, (connection, number) -> {
            if (number == 0) {
                run(connection, "UPDATE rooms SET n = n + 10 WHERE id = 1");
            } else {
                run(one, "COMMIT");
            }
        });
        assertThat(number(other, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(11);
    }

    @Test
    void theLockThatAProgramHasAskedForIsChecked() throws Exception {
        run(one, "BEGIN", "LOCK TABLE rooms IN EXCLUSIVE MODE", "ALTER TABLE rooms ADD beds INT");
        for (int node = 0; node < 3; node++) {
            cluster.deposeLeaders(node);
        }
        assertFails("40001", one, "COMMIT");
    }
}
