package io.partita.tck.sql.badinput;

import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import io.partita.tck.sql.store.Database;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every way of writing a row that is too large names the table, the size and the limit. */
class LargeRowsTest {
    private static final List<String> WRITES = List.of(
            "INSERT INTO mail (id, body) VALUES (2, LARGE)",
            "INSERT INTO mail (id, body) VALUES (2, LARGE), (3, LARGE)",
            "INSERT INTO mail (id, body) SELECT id + 1 AS id, LARGE AS body FROM mail",
            "INSERT INTO mail (id, body) VALUES (1, 'b') ON CONFLICT (id) DO UPDATE SET body = LARGE",
            "UPSERT INTO mail (id, body) VALUES (1, LARGE)",
            "UPDATE mail SET body = LARGE WHERE id = 1",
            "UPDATE mail SET body = body || LARGE",
            "MERGE INTO mail USING (SELECT 1 AS id) s ON mail.id = s.id WHEN MATCHED THEN UPDATE SET body = LARGE",
            "CREATE TABLE mails AS SELECT id, LARGE AS body FROM mail");

    @TempDir
    private Path directory;

    @Test
    void embedded() throws Exception {
        check(Home.at("jdbc:partita:mem:large-rows", Map.of("tablePrefix", "club_")));
    }

    @Test
    @Tag("ci")
    void throughTheProtocol() throws Exception {
        check(new ServerHome());
    }

    @Test
    @Tag("ci")
    void inASession() throws Exception {
        check(new ServerHome().withSessions());
    }

    @Test
    @Tag("cluster")
    void inACluster() throws Exception {
        check(new ClusterHome(directory, 1));
    }

    private static void check(Home home) throws Exception {
        try (Database database = new Database(home.open(), home.properties())) {
            for (String key :
                    List.of("id INT PARTITION KEY", "id INT PRIMARY KEY", "id INT PRIMARY KEY, code INT UNIQUE")) {
                database.execute("CREATE TABLE mail (" + key + ", body TEXT, file BYTEA)");
                database.execute("INSERT INTO mail (id, body) VALUES (1, 'a')");
                Connection connection = database.connection(Map.of());
                write(connection);
                connection.setAutoCommit(false);
                write(connection);
                connection.rollback();
                connection.setAutoCommit(true);
                database.execute("DROP TABLE mail");
            }
        } finally {
            home.close();
        }
    }

    private static void write(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO mail (id, file) VALUES (2, ?)")) {
            insert.setBinaryStream(1, new ByteArrayInputStream(new byte[500_000]));
            tooLarge(insert::execute);
            insert.addBatch();
            insert.addBatch();
            tooLarge(insert::executeBatch);
            for (String text : WRITES) {
                tooLarge(() -> statement.execute(text.replace("LARGE", "REPEAT('x', 250000) || REPEAT('y', 250000)")));
            }
        }
    }

    private static void tooLarge(ThrowingCallable write) {
        Refusals.refused(write, "22001", "a row of table \"mail", "would have 500,0", "the limit is 409,600 bytes");
    }
}
