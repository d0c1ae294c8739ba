package io.partita.tck.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** COPY through JDBC, in one transaction and in parts. */
@ParameterizedClass
@ValueSource(
        strings = {
            "embedded",
            "execution=server",
            "execution=driver&tablePrefix=app_",
            "limits=amazon",
            "maxIntermediateBytes=100000"
        })
@Tag("ci")
class CopyTest {
    private static final int ROWS = 150;
    private final Home home;
    private final Connection connection;
    private final PartitaStatement statement;

    CopyTest(String properties) throws SQLException {
        home = properties.startsWith("execution") ? new ServerHome() : Home.at("jdbc:partita:mem:");
        connection = DriverManager.getConnection(
                home.open() + "?dialect=postgresql&timeZone=UTC" + (properties.contains("=") ? "&" + properties : ""));
        statement = connection.createStatement().unwrap(PartitaStatement.class);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        home.close();
    }

    private long load(String sql, String data) throws SQLException {
        return statement.copyIn(sql, new StringReader(data));
    }

    private String written(String query, String options) throws SQLException {
        StringWriter text = new StringWriter();
        statement.copyOut("COPY (" + query + ") TO STDOUT " + options, text);
        return text.toString();
    }

    private static String lines() {
        return IntStream.rangeClosed(1, ROWS)
                .mapToObj(n -> n + "\t" + Math.max(1, n / 2) + "\tm" + n + "\n")
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id INT PRIMARY KEY, up INT, mail TEXT UNIQUE",
                "id INT, up INT, mail TEXT UNIQUE",
                "id INT GENERATED ALWAYS AS IDENTITY, up INT, mail VARCHAR(9) UNIQUE, PRIMARY KEY (id, up, mail)",
                "id INT PRIMARY KEY, up INT REFERENCES items, mail TEXT UNIQUE",
                "id INT PARTITION KEY, up INT, mail STRING"
            })
    void aFailedLoadLeavesNothing(String columns) throws SQLException {
        statement.execute("CREATE TABLE items (" + columns + ")");
        Map.of("200\t1\n", "22P04", "200\t1\ta\tb\n", "22P04", "x\t1\ta\n", "22P02", "1\t1\tm1\n", "23505")
                .forEach((broken, state) -> assertThatThrownBy(
                                () -> load("COPY items FROM STDIN", lines() + broken + "300\t1\tlast\n"))
                        .hasMessageStartingWith("COPY items, line 151 ")
                        .hasFieldOrPropertyWithValue("SQLState", state));
        assertThat(written("SELECT * FROM items", "")).isEmpty();
        assertThat(load("COPY items FROM STDIN", lines())).isEqualTo(ROWS);
        assertThat(written("SELECT * FROM items ORDER BY id", "")).isEqualTo(lines());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "CSV HEADER",
                "(DELIMITER '|', NULL 'none')",
                "(FORMAT csv, DELIMITER ';', QUOTE '|', ESCAPE '\\')"
            })
    void readsWhatItWrites(String options) throws SQLException {
        statement.execute(
                "CREATE TABLE items (id INT PRIMARY KEY, \"a \"\"note\" TEXT, price NUMERIC(5, 2), bytes BYTEA, at TIMESTAMPTZ, ok BOOLEAN)");
        String rows =
                "1\ta\\tb\\r\\n\\\\.\\n\"'|;,ä\t2.50\t\\\\x00ff\t2026-01-02 03:04:05.5+00\tt\n2\t\t\\N\t\\N\t\\N\tf\n3\t\\\\N\t0.00\t\\\\x\t\\N\t\\N\n";
        load("COPY items FROM STDIN", rows);
        String text = written("SELECT * FROM items", options);
        statement.execute("DELETE FROM items");
        load("COPY items FROM STDIN " + options, text);
        assertThat(written("SELECT * FROM items ORDER BY id", "")).isEqualTo(rows);
    }

    @Test
    void takesFilesAsPeopleSaveThem() throws SQLException {
        statement.execute("CREATE TABLE items (id SERIAL PRIMARY KEY, a TEXT, b TEXT)");
        load(
                "COPY items (a, b) FROM STDIN (FORMAT csv, HEADER MATCH, FORCE_NULL (a), FORCE_NOT_NULL (b))",
                "\uFEFFa,b\r\n\"\",\r\n\r\nx,y");
        load("COPY items (a) FROM STDIN", "\\303\\244\\x41\\q\n\\.\n");
        assertThat(written("SELECT a, b FROM items ORDER BY id", "")).isEqualTo("\\N\t\nx\ty\näAq\t\\N\n");
        assertThatThrownBy(() -> load("COPY items (a, b) FROM STDIN CSV", "\"1\n2\",3\n\"4,5\n"))
                .hasMessageContainingAll("line 3", "never closed");
    }

    @Test
    void isPartOfItsTransaction() throws SQLException {
        statement.execute("CREATE TABLE items (id INT PRIMARY KEY)");
        connection.setAutoCommit(false);
        load("COPY items FROM STDIN", "1\n");
        connection.rollback();
        load("COPY items FROM STDIN", "2\n");
        connection.commit();
        assertThat(written("SELECT * FROM items", "")).isEqualTo("2\n");
    }

    @Test
    void refusesWhatItCannotDo() throws SQLException {
        statement.execute("CREATE TABLE items (id INT PRIMARY KEY)");
        Map.of(
                        "FROM STDIN BINARY",
                        "text, csv",
                        "FROM STDIN (QUOTE 'x')",
                        "does not apply",
                        "FROM STDIN (DELIMITER '::')",
                        "one character",
                        "FROM 'items.csv'",
                        "opens no files",
                        "TO STDOUT",
                        "copyIn takes")
                .forEach((rest, message) -> assertThatThrownBy(() -> load("COPY items " + rest, "1\n"))
                        .hasMessageContaining(message));
        assertThatThrownBy(() -> statement.execute("COPY items FROM STDIN")).hasMessageContaining("copyIn");
    }
}
