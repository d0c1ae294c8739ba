package io.partita.jdbc.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries whose projection exceeds the size of an expression in the protocol. */
class WideSelectTest {
    @Test
    void readsManyNamedColumns(@TempDir Path directory) throws Exception {
        String columns = IntStream.rangeClosed(1, 900).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
        try (EndpointServer server = new EndpointServer(directory, null);
                Connection connection = DriverManager.getConnection(
                        "jdbc:partita://" + server.place() + "?execution=driver",
                        server.key().id(),
                        server.key().secret());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE wide (p INT PARTITION KEY, s INT SORT KEY, l INT,"
                    + " LOCAL INDEX by_l (l) PROJECTION KEYS)");
            statement.execute(
                    "INSERT INTO wide (p, s, l, " + columns + ") VALUES (1, 1, 1, " + columns.replace("c", "") + ")");

            for (String where :
                    List.of("p = 1 AND s = 1", "p IN (1, 2) AND s = 1", "p = 1", "p = 1 AND l = 1", "c7 = 7")) {
                try (ResultSet rows = statement.executeQuery("SELECT " + columns + " FROM wide WHERE " + where)) {
                    assertThat(rows.next()).as(where).isTrue();
                    assertThat(rows.getInt(900)).as(where).isEqualTo(900);
                }
            }
        }
    }
}
