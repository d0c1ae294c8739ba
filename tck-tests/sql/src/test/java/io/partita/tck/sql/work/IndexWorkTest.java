package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work of new indexes and constraints on existing rows, with all that follows in the background. */
final class IndexWorkTest {
    private static final int ROWS = 3_000;

    /** What the catalog, the sizes and the parents may take. */
    private static final int OTHERS = 300;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        server | CREATE INDEX i ON orders (code)                                | 1 | 0
        server | CREATE UNIQUE INDEX i ON orders (code)                         | 1 | 0
        driver | CREATE UNIQUE INDEX CONCURRENTLY i ON orders (code)            | 1 | 0
        server | ALTER TABLE orders ADD UNIQUE (buyer, code)                    | 1 | 0
        server | CREATE INDEX i ON orders (LOWER(code))                         | 2 | 1
        driver | CREATE UNIQUE INDEX i ON orders (LOWER(code))                  | 2 | 1
        server | ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers   | 0 | 0
        server | ALTER TABLE orders ADD FOREIGN KEY (payer) REFERENCES buyers   | 1 | 1
        server | BEGIN; CREATE UNIQUE INDEX i ON orders (code); COMMIT | 1 | 0
        server | BEGIN; ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers; COMMIT | 0 | 0
        server | BEGIN; CREATE INDEX i ON orders (LOWER(code)); COMMIT | 3 | 3
        """)
    void writesAndLookupsOfEachRow(String execution, String change, int writes, int lookups) throws Exception {
        try (CountedServer server = new CountedServer();
                Connection session = server.connect("silenceTimeout=60&execution=" + execution);
                Statement statement = session.createStatement()) {
            statement.execute("CREATE TABLE buyers (id INT PRIMARY KEY)");
            statement.execute("INSERT INTO buyers SELECT g FROM GENERATE_SERIES(0, 49) g");
            statement.execute(
                    "CREATE TABLE orders (id INT PRIMARY KEY, buyer INT, payer INT, code TEXT) WITH (stream = 'new_and_old')");
            statement.execute("CREATE INDEX by_buyer ON orders (buyer)");
            statement.execute(
                    "INSERT INTO orders SELECT g, MOD(g, 50), MOD(g, 50), CONCAT('C', g) FROM GENERATE_SERIES(1, "
                            + ROWS + ") g");
            server.takeCounts();

            for (String each : change.split("; ", -1)) {
                statement.execute(each);
            }

            Map<Effort, Integer> counts = server.takeCounts();
            assertThat(counts.get(Effort.KEYS)).isBetween(writes * ROWS, writes * ROWS + OTHERS);
            assertThat(counts.get(Effort.LOOKUPS) + counts.get(Effort.SEEKS)).isLessThan(lookups * ROWS + OTHERS);
        }
    }
}
