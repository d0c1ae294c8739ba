package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.tck.sql.preservation.Answers;
import java.math.BigDecimal;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a connection to Partita's engine does without further properties. */
class EngineDefaultsTest {
    private static Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection("jdbc:partita:mem:" + properties.replaceFirst("&", "?"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', true true auto 20000",
        "&dialect=postgresql, true true auto 10000",
        "&dialect=partiql, false false reject 10000",
        "&limits=amazon, false true reject 20000",
        "&scanLimitUnits=5, true true reject 5",
        "&consistentReads=false&writeLocks=false&scanPolicy=reject, false false reject 10000"
    })
    void aPropertyGoesBeforeTheDefault(String properties, String expected) throws SQLException {
        try (Connection connection = connect(properties)) {
            StringJoiner values = new StringJoiner(" ");
            for (ConnectionProperty property : List.of(
                    ConnectionProperty.WRITE_LOCKS,
                    ConnectionProperty.CONSISTENT_READS,
                    ConnectionProperty.SCAN_POLICY,
                    ConnectionProperty.SCAN_LIMIT_UNITS)) {
                values.add(connection.unwrap(PartitaConnection.class).getProperty(property));
            }
            assertThat(values.toString()).isEqualTo(expected);
        }
    }

    @Test
    void aScanAboveTheLimitOnlyWarnsForASqlTable() throws SQLException {
        try (Connection connection = connect("&scanPolicy=auto&scanLimitUnits=0");
                Statement statement = connection.createStatement()) {
            Answers.run(
                    connection,
                    "CREATE TABLE plain (id INT PRIMARY KEY, n INT)",
                    "CREATE TABLE guarded (id INT PRIMARY KEY, n INT) WITH (scan = 'reject')",
                    "CREATE TABLE items (id NUMBER PARTITION KEY, n NUMBER)");
            statement.executeUpdate("UPDATE plain SET n = 1");
            assertThat((Throwable) statement.getWarnings()).isNull();
            for (String table : List.of("plain", "guarded", "items")) {
                statement.executeUpdate("INSERT INTO " + table + " (id, n) SELECT g, g FROM generate_series(1, 300) g");
            }
            assertThat(statement.executeUpdate("UPDATE plain SET n = 1")).isEqualTo(300);
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P01");
            assertThat(Answers.attempt(connection, "UPDATE guarded SET n = 1")).startsWith("!54P01");
            assertThat(Answers.attempt(connection, "UPDATE items SET n = 1")).startsWith("!54P01");
        }
    }

    @Test
    void nowIsTheStartOfTheTransaction() throws SQLException {
        try (Connection connection = connect("")) {
            Answers.run(
                    connection,
                    "CREATE TABLE marks (id INT PRIMARY KEY, seen TIMESTAMPTZ)",
                    "BEGIN",
                    "INSERT INTO marks VALUES (1, NOW())");
            while (Answers.attempt(connection, "SELECT COUNT(*) FROM marks WHERE seen < CLOCK_TIMESTAMP()")
                    .equals("0")) {
                Thread.onSpinWait();
            }
            assertThat(Answers.attempt(connection, "SELECT id FROM marks WHERE seen = NOW()"))
                    .isEqualTo("1");
        }
    }

    @Test
    void aValueOfTheWrongTypeFailsItsOwnEntryOfABatch() throws SQLException {
        try (Connection connection = connect("")) {
            Answers.run(connection, "CREATE TABLE days (id INT PRIMARY KEY, due DATE)");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO days VALUES (1, ?)")) {
                for (Object due : List.of(2024, "2024-05-01")) {
                    insert.setObject(1, due);
                    insert.addBatch();
                }
                assertThatThrownBy(insert::executeBatch)
                        .isInstanceOfSatisfying(
                                BatchUpdateException.class,
                                failure -> assertThat(failure.getUpdateCounts())
                                        .containsExactly(Statement.EXECUTE_FAILED, 1));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        UPDATE labels SET label = %s
        UPDATE labels SET label = %s WHERE id = 1
        UPDATE labels SET label = %s FROM labels AS other WHERE other.id = labels.id
        INSERT INTO labels VALUES (1, NULL) ON CONFLICT (id) DO UPDATE SET label = %s
        MERGE INTO labels USING (VALUES (1)) AS s (id) ON labels.id = s.id WHEN MATCHED THEN UPDATE SET label = %s
        """)
    void aNumberThatIsAssignedToTextKeepsItsZeros(String write) throws SQLException {
        try (Connection connection = connect("")) {
            Answers.run(
                    connection,
                    "CREATE TABLE labels (id INT PRIMARY KEY, label TEXT)",
                    "INSERT INTO labels VALUES (1, NULL)");
            for (String number : List.of("2.5", "2.50", "10", "10.0", "-0.10")) {
                Answers.run(connection, write.formatted(number));
                assertThat(Answers.attempt(connection, "SELECT label FROM labels"))
                        .isEqualTo(number);
            }
        }
    }

    @Test
    void resultsHaveTheirScaleAndTheirTypeOfNumber() throws SQLException {
        try (Connection connection = connect("");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE bills (id INT PRIMARY KEY, fee DECIMAL(6, 2), seen TIMESTAMP)");
            ResultSet row = statement.executeQuery(
                    "INSERT INTO bills VALUES (1, 2.5, '2024-05-01T09:30') RETURNING id + 1, fee, seen");
            row.next();
            assertThat(List.of(row.getObject(1), row.getObject(2), row.getString(3)))
                    .containsExactly(2, new BigDecimal("2.50"), "2024-05-01 09:30:00");
        }
    }

    @Test
    void anIndexOfASumServesItsQueries() throws SQLException {
        try (Connection connection = connect("")) {
            Answers.run(
                    connection,
                    "CREATE TABLE pairs (id INT PRIMARY KEY, a INT, b INT)",
                    "CREATE INDEX ON pairs ((a + b))");
            assertThat(Answers.attempt(connection, "EXPLAIN SELECT id FROM pairs WHERE a + b = 3"))
                    .contains("IndexQuery pairs.");
        }
    }

    @Test
    void aJobWritesADecimalWithItsScale() throws SQLException {
        try (Connection connection = connect("")) {
            String job = "UPDATE /*+ JOB(labels) */ bills SET label = 'EUR ' || fee";
            Answers.run(
                    connection,
                    "CREATE TABLE bills (id INT PRIMARY KEY, fee DECIMAL(6, 2), label TEXT)",
                    "INSERT INTO bills VALUES (1, 2.5, NULL)",
                    job,
                    job);
            assertThat(Answers.attempt(connection, "SELECT label FROM bills")).isEqualTo("EUR 2.50");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        ALTER TABLE bills ALTER fee TYPE DECIMAL(7, 3); 2BP01
        ALTER TABLE bills ALTER tip TYPE DECIMAL(7, 3); 23514
        CREATE INDEX ON bills (tpi); 42703
        CREATE INDEX ON bills (tip) INCLUDE (fe); 42703
        UPDATE bills SET marks = ARRAY['x']; 22018
        """)
    void aTableKeepsItsDeclarations(String statement, String state) throws SQLException {
        try (Connection connection = connect("")) {
            Answers.run(
                    connection,
                    "CREATE TABLE bills (id INT PRIMARY KEY, marks INT[], fee DECIMAL(6, 2), tip DECIMAL(6, 2) CHECK (LENGTH('' || tip) < 5), shown TEXT GENERATED ALWAYS AS ('E' || fee) STORED)",
                    "INSERT INTO bills (id, fee, tip) VALUES (1, 2.5, 2.5)",
                    "CREATE INDEX ON bills (FEE, LOWER(bills.shown)) INCLUDE (ID)");
            assertThat(Answers.attempt(connection, statement)).startsWith("!" + state);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        sql; sql; x TEXT GENERATED ALWAYS AS ('E' || fee) STORED; !2BP01
        sql; sql; x TEXT GENERATED ALWAYS AS (CAST(fee * id AS TEXT)) STORED; !2BP01
        sql; sql; x TEXT GENERATED ALWAYS AS (CASE WHEN id > 0 THEN CONCAT(fee, 'E') END) STORED; !2BP01
        sql; sql; CHECK (LENGTH('' || fee) < 5); !23514
        postgresql; sql; x TEXT GENERATED ALWAYS AS ('E' || fee) STORED; !2BP01
        postgresql; postgresql; x DECIMAL(9, 2) GENERATED ALWAYS AS (id * fee) STORED; #0
        postgresql; sql; x DECIMAL(9, 2) GENERATED ALWAYS AS (id * fee) STORED; #0
        postgresql; sql; x DECIMAL(9, 2) GENERATED ALWAYS AS (ROUND(fee / id, 1)) STORED; !2BP01
        postgresql; sql; x DECIMAL(9, 2) GENERATED ALWAYS AS (ROUND(fee * id, 1) + ABS(-fee) % 2) STORED; #0
        postgresql; sql; x DECIMAL(9, 2) GENERATED ALWAYS AS (CASE WHEN fee IN (1, 2) OR fee > id / 2 THEN COALESCE(fee, 0) * 1.10 ELSE GREATEST(fee, 1)::INT END) STORED; #0
        """)
    void theRuleDecidesWhetherAWiderScaleChangesIt(String creating, String altering, String rule, String outcome)
            throws SQLException {
        String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?dialect=";
        try (Connection creator = DriverManager.getConnection(url + creating);
                Connection other = DriverManager.getConnection(url + altering)) {
            Answers.run(
                    creator,
                    "CREATE TABLE bills (id INT PRIMARY KEY, fee DECIMAL(6, 2), " + rule + ")",
                    "INSERT INTO bills (id, fee) VALUES (1, 2.5)");
            assertThat(Answers.attempt(other, "ALTER TABLE bills ALTER fee TYPE DECIMAL(7, 3)"))
                    .startsWith(outcome);
        }
    }
}
