package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An updatable result writes what it has read, although a temporary table or view has the same name. */
class HiddenEditsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " | ", textBlock = """
        sql        | public.items  | items  | TABLE items AS SELECT * FROM other
        postgresql | public.items  | items  | TABLE items AS SELECT * FROM other
        postgresql | plain         | items  | TABLE items AS SELECT * FROM other
        postgresql | public.entity | entity | TABLE entity AS SELECT * FROM other
        sql        | public.entity | entity | VIEW entity AS SELECT id, n FROM app WHERE pk = 'B#' || id
        sql        | entity | public.entity | VIEW entity AS SELECT id, n FROM app WHERE pk = 'B#' || id
        postgresql | items  | public.items  | TABLE items (id TEXT PRIMARY KEY, n INT); INSERT INTO items SELECT * FROM other
        """)
    void editsReachOnlyWhatWasRead(String dialect, String edited, String spared, String temporary) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=" + dialect);
                Statement statement =
                        connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)) {
            String script = """
        CREATE TABLE items (id TEXT PRIMARY KEY, n INT);
        INSERT INTO items VALUES ('a', 1), ('b', 2);
        CREATE TABLE other AS SELECT * FROM items;
        CREATE VIEW plain AS SELECT * FROM items;
        CREATE TABLE app (pk TEXT PARTITION KEY, id TEXT, n INT);
        INSERT INTO app VALUES ('A#a', 'a', 1), ('A#b', 'b', 2), ('B#a', 'a', 1), ('B#b', 'b', 2);
        CREATE VIEW entity AS SELECT id, n FROM app WHERE pk = 'A#' || id;
        CREATE TEMPORARY %s""".formatted(temporary);
            for (String each : script.split(";", -1)) {
                statement.execute(each);
            }
            try (ResultSet rows = statement.executeQuery("SELECT id, n FROM " + edited + " ORDER BY id")) {
                rows.next();
                rows.updateInt("n", 10);
                rows.updateRow();
                rows.refreshRow();
                assertThat(rows.getInt("n")).isEqualTo(10);
                rows.next();
                rows.deleteRow();
                rows.moveToInsertRow();
                rows.updateString("id", "c");
                rows.updateInt("n", 100);
                rows.insertRow();
            }
            assertThat(sum(statement, edited)).isEqualTo(110);
            assertThat(sum(statement, spared)).isEqualTo(3);
        }
    }

    private static int sum(Statement statement, String table) throws SQLException {
        try (ResultSet rows = statement.executeQuery("SELECT SUM(n) FROM " + table)) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
