package io.partita.tck.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Chapter 15, result sets: updating, deleting and inserting rows. */
final class ResultSetUpdates extends Section {
    private static final String ALL = "SELECT id, name, pay AS salary, id * 2 FROM people ORDER BY id";

    private ResultSet editable(String sql) throws SQLException {
        ResultSet rows = connection
                .createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE)
                .executeQuery(sql);
        rows.next();
        return rows;
    }

    @Check
    void updating() throws Exception {
        ResultSet rows = editable(ALL);
        rows.updateDouble("salary", 1.005);
        equal(rows.getString(3), "1.005");
        equal(query("SELECT pay FROM people WHERE id = 1"), "10.50");
        update("UPDATE people SET name = 'other' WHERE id = 1");
        rows.updateRow();
        equal(query("SELECT name, pay FROM people WHERE id = 1"), "other 1.01");
        rows.updateNull(3);
        rows.cancelRowUpdates();
        equal(rows.getString(3), "1.01");
        rows.updateNull(3);
        rows.next();
        rows.updateRow();
        equal(rows.getInt(3), 20);
        rows.previous();
        equal(rows.getString(3), "1.01");
        update("UPDATE people SET pay = 7 WHERE id = 1");
        rows.refreshRow();
        equal(rows.getInt(3), 7);
        equal(rows.getInt(4), 2);
    }

    @Check
    void refusedUpdates() throws Exception {
        ResultSet rows = editable(ALL);
        rows.updateInt(1, 1);
        refused("HYC00", () -> rows.updateInt(1, 9));
        refused("HYC00", () -> rows.updateInt(4, 9));
        refused("07009", () -> rows.updateInt(5, 9));
        rows.updateNull(2);
        refused("23502", () -> rows.updateRow());
        rows.updateString(2, "valid");
        connection.setReadOnly(true);
        refused("25006", () -> rows.updateRow());
        connection.setReadOnly(false);
        update("DELETE FROM people WHERE id = 1");
        refused("24000", () -> rows.updateRow());
        refused("24000", () -> rows.refreshRow());
        refused("24000", () -> rows.deleteRow());
        equal(query("SELECT COUNT(*) FROM people"), "4");
        rows.afterLast();
        refused("24000", () -> rows.updateString(2, "x"));
    }

    @Check
    void deleting() throws Exception {
        ResultSet rows = editable(ALL);
        rows.deleteRow();
        yes(rows.isBeforeFirst());
        refused("24000", () -> rows.deleteRow());
        rows.absolute(2);
        rows.deleteRow();
        yes(rows.previous());
        equal(rows.getInt(1), 2);
        rows.last();
        rows.deleteRow();
        yes(rows.isAfterLast());
        rows.beforeFirst();
        equal(text(rows, "id"), "2; 4");
        equal(query("SELECT id FROM people ORDER BY id"), "2; 4");
    }

    @Check
    void inserting() throws Exception {
        ResultSet rows = editable(ALL);
        refused("24000", () -> rows.insertRow());
        rows.moveToInsertRow();
        refused("24000", () -> rows.updateRow());
        refused("24000", () -> rows.deleteRow());
        refused("24000", () -> rows.cancelRowUpdates());
        rows.updateString(2, "Flo");
        refused("23502", () -> rows.insertRow());
        rows.updateInt(1, 1);
        refused("23505", () -> rows.insertRow());
        rows.updateInt(1, 0);
        rows.insertRow();
        equal(rows.getString(2), null);
        rows.moveToCurrentRow();
        equal(rows.getString(2), "Ada");
        equal(text(rows, "id"), "2; 3; 4; 5; 0");
        ResultSet none = editable("SELECT * FROM people WHERE 1 = 0");
        none.moveToInsertRow();
        none.updateInt("id", 7);
        none.updateString("name", "Gus");
        none.insertRow();
        equal(query("SELECT name FROM people WHERE id IN (0, 7) ORDER BY id"), "Flo; Gus");
    }

    @Check
    void forwardOnlyInATransaction() throws Exception {
        connection.setAutoCommit(false);
        ResultSet rows = connection
                .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)
                .executeQuery("SELECT * FROM people");
        while (rows.next()) {
            if (rows.getInt("id") == 2) {
                rows.updateInt("pay", 0);
                rows.updateRow();
                equal(rows.getInt("pay"), 0);
            } else {
                rows.deleteRow();
            }
        }
        equal(query("SELECT id, pay FROM people"), "2 0.00");
        connection.rollback();
        equal(query("SELECT SUM(pay) FROM people"), "100.50");
    }

    @Check
    void compositeKeysAndOddNamesInBothDialects() throws Exception {
        update("CREATE TABLE \"odd-one\" (k BINARY, \"from\" TIMESTAMP, \"a\"\"'b\" INT, PRIMARY KEY (k, \"from\"))");
        for (String dialect : List.of("partiql", "sql")) {
            connection = connect("&dialect=" + dialect);
            ResultSet rows = editable("SELECT * FROM \"odd-one\"");
            rows.moveToInsertRow();
            for (int second : List.of(1, 2)) {
                rows.updateBytes(1, new byte[] {1});
                rows.updateObject(2, Instant.ofEpochSecond(second));
                rows.updateInt(3, second);
                rows.insertRow();
            }
            yes(rows.first());
            rows.deleteRow();
            rows.next();
            rows.updateInt(3, 7);
            rows.updateRow();
            rows.refreshRow();
            equal(query("SELECT \"a\"\"'b\" FROM \"odd-one\""), "7");
            rows.deleteRow();
        }
        update("DROP TABLE \"odd-one\"");
    }

    @Check
    void anEditSparesAnotherSpellingOfItsTime() throws Exception {
        update("CREATE TABLE moments (k TIMESTAMP PRIMARY KEY, n INT) WITH (constraints = 'sql')");
        for (String other : List.of("2026-01-01 10:00:00", "2026-01-01T10:00:00.000", "2026-01-01T10:00")) {
            update("INSERT INTO moments VALUES ('2026-01-01T10:00:00', 1)");
            connect("&dialect=partiql")
                    .createStatement()
                    .execute("INSERT INTO moments VALUE {'k': '" + other + "', 'n': 2}");
            ResultSet rows = editable("SELECT k, n FROM moments WHERE n = 2");
            rows.updateInt(2, 3);
            refused("24000", () -> rows.updateRow());
            refused("24000", () -> rows.deleteRow());
            editable("SELECT k FROM moments WHERE n = 1").deleteRow();
            equal(query("SELECT n FROM moments"), "2");
            rows.updateRow();
            rows.refreshRow();
            equal(rows.getInt(2), 3);
            rows.deleteRow();
            equal(query("SELECT n FROM moments"), "");
        }
        update("DROP TABLE moments");
    }

    @Check
    void rowsThatAreNoItemsAreReadOnly() throws Exception {
        for (String sql : List.of(
                "SELECT name FROM people",
                "SELECT id + 1 AS id FROM people",
                "SELECT id, COUNT(*) FROM people GROUP BY id",
                "SELECT a.id, b.name FROM people a, people b",
                "SELECT id FROM people UNION ALL SELECT id FROM things",
                "SHOW TABLES")) {
            ResultSet rows = editable(sql);
            equal(sql + rows.getConcurrency(), sql + ResultSet.CONCUR_READ_ONLY);
            refused("HYC00", () -> rows.deleteRow());
        }
        equal(editable("SELECT 1").getStatement().getWarnings().getSQLState(), "01S02");
    }
}
