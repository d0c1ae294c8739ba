package io.partita.shell.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.print.Cell;
import io.partita.shell.session.DisplaySettings.Format;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every type that a column can be declared with, and every type that an item can hold, in every format. */
class EveryTypeTest {
    private static final String TABLE = """
            CREATE TABLE things (id STRING PARTITION KEY, n NUMBER, i INTEGER, l BIGINT, d DOUBLE, b BOOLEAN, x BINARY,
                day DATE, clock TIME, moment TIMESTAMP, m MAP, list LIST, ss STRING SET, ns NUMBER SET, bs BINARY SET);
            INSERT INTO things VALUE {'id': 'a', 'n': 3400, 'i': 5, 'l': 10000000000, 'd': 1.5, 'b': true, 'x': X'00ff',
                'day': '2024-05-01', 'clock': '09:30:00', 'moment': '2024-05-01T09:30:00', 'm': {'k': [1, null]},
                'list': ['x', {'y': false}], 'ss': <<'p', 'q'>>, 'ns': <<10000, 2.5>>, 'bs': <<X'01'>>, 'nothing': null};
            """;

    private Connection connection;

    @BeforeEach
    void open() throws SQLException, IOException {
        connection = DriverManager.getConnection("jdbc:partita:mem:");
        assertThat(run(TABLE, Format.TABLE, false)).isEqualTo("OK\nOK, 1 row\n");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void printsEveryTypeAsJson() throws IOException {
        assertThat(run("SELECT * FROM things WHERE id = 'a'", Format.JSON, false))
                .contains("\"n\":3400,")
                .contains("\"i\":5,")
                .contains("\"l\":10000000000,")
                .contains("\"d\":1.5,")
                .contains("\"b\":true,")
                .contains("\"x\":\"AP8=\"")
                .contains("\"day\":\"2024-05-01\"")
                .contains("\"clock\":\"09:30:00\"")
                .contains("\"moment\":\"2024-05-01T09:30:00\"")
                .contains("\"m\":{\"k\":[1,null]}")
                .contains("\"list\":[\"x\",{\"y\":false}]")
                .contains("\"ss\":[\"p\",\"q\"]")
                .containsAnyOf("\"ns\":[10000,2.5]", "\"ns\":[2.5,10000]")
                .contains("\"bs\":[\"AQ==\"]");
    }

    @Test
    void printsEveryTypeAsCsv() throws IOException {
        String columns = "n, i, l, d, b, x, day, clock, moment, m, list, ss, bs, nothing, nowhere";

        assertThat(run("SELECT " + columns + " FROM things WHERE id = 'a'", Format.CSV, false))
                .startsWith(columns.replace(" ", "")
                        + "\n3400,5,10000000000,1.5,true,\"AP8=\",\"2024-05-01\",\"09:30:00\",\"2024-05-01T09:30:00\","
                        + "\"{\"\"k\"\":[1,null]}\",\"[\"\"x\"\",{\"\"y\"\":false}]\",\"[\"\"p\"\",\"\"q\"\"]\","
                        + "\"[\"\"AQ==\"\"]\",\\N,\nWARNING 01P11");
    }

    @Test
    void printsEveryTypeForPeople() throws IOException {
        String query = "SELECT day, clock, moment, m, ss, bs, nothing, nowhere FROM things WHERE id = 'a'";

        assertThat(run(query, Format.TABLE, false))
                .contains(" 2024-05-01 | 09:30:00 | 2024-05-01T09:30:00 | {\"k\":[1,null]} | [\"p\",\"q\"] | [\"AQ==\"]"
                        + " | NULL    | MISSING\n");
        assertThat(run(query, Format.TABLE, true))
                .contains(" day     | 2024-05-01\n")
                .contains(" ss      | [\"p\",\"q\"]\n");
    }

    /** Also what a driver gives for a column of a type, which may be another class than the stored value has. */
    @Test
    void makesACellOfEveryObjectThatTheDriverReturns() throws SQLException {
        connection.setReadOnly(true);
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT * FROM things WHERE id = 'a'")) {
            assertThat(rows.next()).isTrue();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                assertThat(Cell.of(rows.getObject(i)).text())
                        .as(rows.getMetaData().getColumnLabel(i))
                        .doesNotContain("@");
            }
        }
        assertThat(List.of(
                        Cell.of(Date.valueOf("2024-05-01")),
                        Cell.of(Time.valueOf(LocalTime.of(9, 30))),
                        Cell.of(Timestamp.valueOf(LocalDateTime.of(2024, 5, 1, 9, 30, 0, 5_000_000))),
                        Cell.of(new BigDecimal("1E+4")),
                        Cell.of(Map.of("n", new BigDecimal("3.4E+3")))))
                .extracting(Cell::text)
                .containsExactly("2024-05-01", "09:30:00", "2024-05-01T09:30:00.005", "10000", "{\"n\":3400}");
    }

    private String run(String script, Format format, boolean expanded) throws IOException {
        StringWriter text = new StringWriter();
        try (PrintWriter output = new PrintWriter(text)) {
            DisplaySettings settings = DisplaySettings.plain();
            settings.setFormat(format);
            settings.setExpanded(expanded);
            new Session(connection, settings, output, output).run(new BufferedReader(new StringReader(script)), "");
        }
        return text.toString().replace(System.lineSeparator(), "\n");
    }
}
