package io.partita.jdbc.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.server.identity.KeyRecord;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver signs and sends requests about items itself. The server's verifier decides whether it does that right. */
@Timeout(60)
class DirectRequestsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void areSignedWithAKeyOrASession(boolean isSession) throws Exception {
        try (EndpointServer server = new EndpointServer(directory, null)) {
            KeyRecord key = isSession ? server.session() : server.key();
            Properties properties = new Properties();
            properties.putAll(
                    Map.of("user", key.id(), "password", key.secret(), "retries", "0", "execution", "driver"));
            if (isSession) {
                properties.setProperty("sessionToken", key.session().token());
            }
            try (Connection connection = DriverManager.getConnection("jdbc:partita://" + server.place(), properties);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE t (k TEXT, n INT, v INT, PRIMARY KEY (k, n))");
                statement.execute("INSERT INTO t VALUES ('é😀', 1, 5)");
                statement.execute("UPDATE t SET v = v + 1 WHERE k = 'é😀' AND n = 1");
                assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES ('é😀', 1, 0)"))
                        .isInstanceOf(SQLIntegrityConstraintViolationException.class);

                // These have the headers of a reduction and of a snapshot.
                for (String query : List.of(
                        "SELECT SUM(v) FROM t", "SELECT a.v FROM t a JOIN t b ON a.k = b.k WHERE a.k = 'é😀'")) {
                    ResultSet rows = statement.executeQuery(query);
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getInt(1)).isEqualTo(6);
                }
            }
        }
    }
}
