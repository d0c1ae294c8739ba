import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * Makes time-keys.tgz. Row n of each table is at 10:00 UTC on day n of June 2024.
 *
 * <pre>java -cp partita-0.3.0.jar MakeTimeKeys.java && tar -czf time-keys.tgz time-keys</pre>
 */
class MakeTimeKeys {
    public static void main(String[] arguments) throws SQLException {
        for (String zone : List.of("UTC", "Europe/Berlin")) {
            for (String type : List.of("TIMESTAMP", "TIMESTAMPTZ")) {
                String prefix = zone.replace('/', '_') + "_" + type + "_";
                try (Connection connection = DriverManager.getConnection(
                        "jdbc:partita:file:time-keys?timeZone=" + zone + "&tablePrefix=" + prefix)) {
                    make(connection, ZoneId.of(zone), type);
                }
            }
        }
    }

    private static void make(Connection connection, ZoneId zone, String type) throws SQLException {
        String[][] tables = {
            {"single", "PRIMARY KEY (at)"},
            {"plain", "PRIMARY KEY (k, at)"},
            {"packed", "PRIMARY KEY (k, j, at)"},
            {"guarded", "PRIMARY KEY (n), UNIQUE (at)"},
            {"indexed", "PRIMARY KEY (n), INDEX by_time (k, at)"},
            {"of_plain", "PRIMARY KEY (n), FOREIGN KEY (k, at) REFERENCES plain ON DELETE CASCADE"},
            {"of_packed", "PRIMARY KEY (n), FOREIGN KEY (k, j, at) REFERENCES packed ON DELETE CASCADE"},
            {"of_guarded", "PRIMARY KEY (n), FOREIGN KEY (at) REFERENCES guarded (at) ON DELETE CASCADE"},
            {"twice", "PRIMARY KEY (k, at)"}
        };
        try (Statement statement = connection.createStatement()) {
            for (String[] table : tables) {
                statement.execute("CREATE TABLE %s (k INT DEFAULT 1, j INT DEFAULT 1, at %s, n INT, v INT, %s)"
                        .formatted(table[0], type, table[1]));
                try (PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO %s (n, at) VALUES (1, '%s'), (2, '%s'), (3, ?), (4, ?)"
                                .formatted(table[0], LocalDateTime.ofInstant(day(1), zone), day(2)))) {
                    insert.setTimestamp(1, Timestamp.from(day(3)));
                    insert.setObject(2, day(4));
                    insert.execute();
                }
            }
            statement.execute("INSERT INTO twice (n, at) VALUES (5, '" + day(1) + "')");
        }
    }

    private static Instant day(int n) {
        return Instant.parse("2024-06-0" + n + "T10:00:00Z");
    }
}
