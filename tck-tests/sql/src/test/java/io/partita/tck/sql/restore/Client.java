package io.partita.tck.sql.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A connection that runs scripts. */
record Client(Connection connection) implements AutoCloseable {
    static final String PETS = """
            CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE);
            CREATE TABLE pets (id INT PRIMARY KEY, owner INT REFERENCES owners ON DELETE CASCADE, chip INT UNIQUE);
            INSERT INTO owners (mail) VALUES ('ann'), ('bob');
            INSERT INTO pets VALUES (1, 1, 1), (2, 2, 2)""";

    static Client of(String url, String prefix) throws SQLException {
        return new Client(DriverManager.getConnection(
                url + (url.contains("?") ? "&" : "?") + "scanPolicy=allow&tablePrefix=" + prefix));
    }

    /** Runs statements, and returns the warnings of restores, one a line. */
    String run(String script) throws SQLException {
        StringJoiner warnings = new StringJoiner("\n");
        for (String text : script.split(";", -1)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(text);
                for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
                    if (each.getSQLState().equals("01P30")) {
                        warnings.add(each.getMessage());
                    }
                }
            }
        }
        return warnings.toString();
    }

    List<String> rows(String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row.toString());
            }
        }
        return rows;
    }

    void assertRefused(String script, String state) {
        assertThatThrownBy(() -> run(script))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        failure -> assertThat(failure.getSQLState())
                                .as(failure.getMessage())
                                .isEqualTo(state));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
