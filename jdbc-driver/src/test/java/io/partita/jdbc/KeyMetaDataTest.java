package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** What tools need to draw a diagram. */
class KeyMetaDataTest {
    private static List<String> rows(ResultSet result, String... columns) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner(" ");
            for (String column : columns) {
                row.add(result.getString(column));
            }
            rows.add(row.toString());
        }
        return rows;
    }

    @Test
    void keysIndexesAndForeignKeysHaveTheirDeclaredColumns() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE shops (c INT, b INT, a INT, mail TEXT UNIQUE, CONSTRAINT place PRIMARY KEY (c, b, a))");
            statement.execute(
                    "CREATE TABLE sales (x INT, y INT, z INT, mail TEXT REFERENCES shops (mail), CONSTRAINT at FOREIGN KEY (x, y, z) REFERENCES shops ON DELETE CASCADE)");
            statement.execute("CREATE INDEX late ON sales (z, y, LOWER(mail)) WHERE x > 1");
            DatabaseMetaData metadata = connection.getMetaData();

            assertThat(rows(metadata.getPrimaryKeys(null, null, "shops"), "COLUMN_NAME", "KEY_SEQ", "PK_NAME"))
                    .containsExactly("a 3 place", "b 2 place", "c 1 place");
            assertThat(rows(metadata.getPrimaryKeys(null, null, "sales"))).isEmpty();
            assertThat(rows(metadata.getColumns(null, null, "sales", "%"), "COLUMN_NAME", "IS_NULLABLE"))
                    .containsExactly("x YES", "y YES", "z YES", "mail YES");
            assertThat(rows(metadata.getIndexInfo(null, null, "shops", true, true), "INDEX_NAME", "COLUMN_NAME"))
                    .containsExactly("place c", "place b", "place a", "shops_mail_key mail");
            assertThat(rows(metadata.getIndexInfo(null, null, "sales", false, true), "COLUMN_NAME", "FILTER_CONDITION"))
                    .containsExactly("z x > 1", "y x > 1", "LOWER(mail) x > 1");
            String[] columns = {"FK_NAME", "FKCOLUMN_NAME", "PKCOLUMN_NAME", "PK_NAME", "DELETE_RULE"};
            assertThat(rows(metadata.getImportedKeys(null, null, "sales"), columns))
                    .containsExactly(
                            "at x c place 0",
                            "at y b place 0",
                            "at z a place 0",
                            "sales_mail_fkey mail mail shops_mail_key 3")
                    .isEqualTo(rows(metadata.getExportedKeys(null, null, "shops"), columns))
                    .isEqualTo(rows(metadata.getCrossReference(null, null, "shops", null, null, "sales"), columns));
            assertThat(rows(metadata.getTables(null, null, "%", null), "TABLE_NAME"))
                    .containsExactly("sales", "shops");
        }
    }

    @Test
    void aRewriteReportsItsProgress() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sales (id INT PRIMARY KEY, n INT)");
            statement.execute("INSERT INTO sales VALUES (1, 1), (2, 2)");
            List<Long> counts = new ArrayList<>();
            statement.unwrap(PartitaStatement.class).setProgressListener((task, rows, total) -> counts.add(rows));
            statement.execute("ALTER TABLE sales RENAME COLUMN n TO m");
            assertThat(counts).endsWith(2L);
        }
    }
}
