package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** DuckDB reads the Parquet of an export, and an import reads DuckDB's. */
@Tag("ci")
class ParquetPeersTest {
    @TempDir
    private Path directory;

    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?timeZone=UTC";
    private Connection partita;
    private Connection duck;

    @BeforeEach
    void open() throws SQLException {
        partita = DriverManager.getConnection(url);
        duck = DriverManager.getConnection("jdbc:duckdb:");
        rows(duck, "SET autoinstall_known_extensions = false");
    }

    @AfterEach
    void close() throws SQLException {
        partita.close();
        duck.close();
    }

    @Test
    void duckDbReadsAnExportWithItsTypes() throws SQLException {
        rows(
                partita,
                "CREATE TABLE t (id INT PRIMARY KEY, price NUMERIC(8, 2), label TEXT, day DATE, at TIMESTAMP, sent TIMESTAMPTZ, ok BOOLEAN, raw BYTEA, doc JSONB, unused DATE)");
        rows(
                partita,
                "INSERT INTO t VALUES (1, -2, '2026-01-01', '2026-03-31', '1969-12-31 23:59:59.5', '2026-03-31 12:00:00+02', TRUE, X'4142', '{\"a\": [1]}', NULL)");
        rows(partita, "INSERT INTO t (id) SELECT n FROM generate_series(2, 5000) g (n)");
        Path file = directory.resolve("t.parquet");

        for (String subject : List.of("--table=t", "--query=SELECT *, 1 AS one FROM t")) {
            assertThat(run("export", url, subject, "-o", file.toString())).isZero();

            assertThat(rows(duck, "SELECT column_type FROM (DESCRIBE FROM '" + file + "') LIMIT 10"))
                    .containsExactly(
                            "BIGINT",
                            "DECIMAL(38,2)",
                            "VARCHAR",
                            "DATE",
                            "TIMESTAMP",
                            "TIMESTAMP WITH TIME ZONE",
                            "BOOLEAN",
                            "BLOB",
                            "JSON",
                            "DATE");
            assertThat(rows(
                            duck,
                            "SELECT concat_ws(' ', price, label, day, \"at\", epoch_ms(sent), ok, raw, doc), (SELECT COUNT(*) FROM '%s') FROM '%<s' WHERE id = 1"
                                    .formatted(file)))
                    .containsExactly(
                            "-2.00 2026-01-01 2026-03-31 1969-12-31 23:59:59.5 1774951200000 true AB {\"a\":[1]}|5000");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snappy", "zstd", "gzip", "lz4_raw", "uncompressed"})
    void anImportReadsTheTypesOfDuckDb(String codec) throws SQLException {
        Path file = directory.resolve("data");
        rows(duck, """
                COPY (SELECT n::INT AS id, 18446744073709551615::UBIGINT AS big, -1.25::DECIMAL(4, 2) AS small, 1.5::DECIMAL(30, 5) AS wide, 0.1::FLOAT AS part,
                  'ä' AS name, DATE '2026-03-31' AS day, TIMESTAMP '2026-03-31 12:00:00.25' AS "at", TIME '09:30:00' AS opens,
                  'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::UUID AS token, [1, NULL] AS list, {'x': {'y': []::INT[]}} AS nested, MAP {1: 'a'} AS pairs,
                  NULL::INT AS unused FROM range(5000) r (n))
                TO '%s' (FORMAT parquet, COMPRESSION %s, ROW_GROUP_SIZE 2048)""".formatted(file, codec));

        assertThat(run("import", url, file.toString(), "--table=t", "--create")).isZero();

        assertThat(rows(partita, "SELECT COUNT(DISTINCT id) FROM t")).containsExactly("5000");
        assertThat(rows(partita, "SELECT * FROM t WHERE id = 4999"))
                .containsExactly(
                        "4999|18446744073709551615|-1.25|1.5|0.1|ä|2026-03-31|2026-03-31 12:00:00.25|09:30:00|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"
                                + "|[1,null]|{\"x\":{\"y\":[]}}|{\"1\":\"a\"}|null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'NaN'::DOUBLE", "INTERVAL 1 DAY"})
    void aValueThatNoItemHoldsRefusesTheFile(String value) throws SQLException {
        Path file = directory.resolve("t.parquet");
        rows(duck, "COPY (SELECT 1 AS id, " + value + " AS odd) TO '" + file + "'");

        assertThat(run("import", url, file.toString(), "--table=t", "--create")).isOne();
        assertThat(run("import", url, file.toString(), "--table=t", "--create", "--columns=id"))
                .isZero();
        assertThat(rows(partita, "SELECT * FROM t")).containsExactly("1");
    }

    private static int run(String... arguments) {
        return new CommandLine(new PartitaCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments);
    }

    private static List<String> rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                    result != null && result.next(); ) {
                List<String> values = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    values.add(result.getString(column));
                }
                rows.add(String.join("|", values));
            }
        }
        return rows;
    }
}
