package io.partita.tck.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The metadata from which tools draw diagrams, write definitions, and decide what can be edited. */
final class SchemaToolCalls extends Section {
    @Check
    void numbersCanBeNumeric() throws SQLException {
        stored(1.5);
        Connection numeric = connect("&numberType=numeric");
        DatabaseMetaData meta = numeric.getMetaData();
        equal(text(meta.getColumns(null, null, "things", "%"), "DATA_TYPE"), "2; 2");
        equal(
                text(meta.getColumns(null, null, "people", "pay"), "DATA_TYPE", "COLUMN_SIZE", "DECIMAL_DIGITS"),
                "2 10 2");
        equal(text(meta.getBestRowIdentifier(null, null, "things", 0, true), "DATA_TYPE"), "2");
        yes(text(meta.getTypeInfo(), "DATA_TYPE", "TYPE_NAME").contains("2 DECIMAL; 2 NUMERIC; 4 INTEGER"));
        PreparedStatement query = numeric.prepareStatement("SELECT v / 2 FROM things WHERE id = ?");
        equal(query.getMetaData().getColumnType(1), Types.NUMERIC);
        equal(query.getParameterMetaData().getParameterType(1), Types.NUMERIC);
        query.setInt(1, 1);
        equal(query.executeQuery().getMetaData().getColumnType(1), Types.NUMERIC);
        equal(first("SELECT v FROM things").getMetaData().getColumnType(1), Types.DECIMAL);
        refused("22023", () -> connect("&numberType=double"));
    }

    @Check
    void schemasCommentsAndGeneratedDefinitions() throws Exception {
        update("CREATE TABLE badges (id UUID PRIMARY KEY, info ANY(2457600), parent UUID REFERENCES badges)");
        update("COMMENT ON TABLE badges IS 'Who may enter'");
        DatabaseMetaData meta = connection.getMetaData();
        yes(text(meta.getTables(null, "public", "%", null), "TABLE_NAME", "REMARKS")
                .contains("badges Who may enter"));
        equal(text(meta.getColumns(null, "pub%", "badges", "i%"), "TYPE_NAME", "COLUMN_SIZE"), "UUID 36; ANY 2457600");
        update("ALTER TABLE badges DROP CONSTRAINT "
                + text(meta.getCrossReference(null, "public", "badges", null, "public", "badges"), "FK_NAME"));
        update("ALTER TABLE badges DROP CONSTRAINT \"" + text(meta.getPrimaryKeys(null, "public", "badges"), "PK_NAME")
                + '"');
        refused("42704", () -> update("ALTER TABLE badges DROP CONSTRAINT \"PRIMARY\""));
        update("DROP TABLE badges");
    }

    @Check
    void namesOfPathsAndOfTheColumnsOfViews() throws SQLException {
        stored(Map.of("id", 2));
        update("CREATE VIEW staff AS SELECT id AS nr, notes AS name FROM people");
        update("CREATE VIEW wages (who, total) AS SELECT name, SUM(pay) FROM people GROUP BY name");
        equal(sources("SELECT * FROM staff"), "staff:nr staff:name");
        equal(sources("SELECT s.nr AS n FROM staff s"), "staff:nr");
        equal(sources("SELECT nr AS n, who, total FROM staff, wages"), "staff:nr wages:who wages:total");
        equal(sources("SELECT t.v.id, p.id FROM things t, people p"), ":v.id people:id");
        equal(sources("SELECT d.v.id FROM (SELECT DISTINCT v FROM things) d"), ":d.v.id");
        equal(
                connect("&dialect=partiql")
                        .prepareStatement("SELECT v.id FROM things")
                        .executeQuery()
                        .getMetaData()
                        .getColumnName(1),
                "v.id");
        update("DROP VIEW staff");
        update("DROP VIEW wages");
    }

    @Check
    void probesLeaveATransactionOpen() throws SQLException {
        connection.setAutoCommit(false);
        update("DELETE FROM people");
        no(statement.execute("-- ping"));
        connection.rollback();
        equal(query("SELECT COUNT(*) FROM people"), "5");
    }

    @Check
    void eachSessionHasItsUser() throws SQLException {
        update("CREATE TABLE visits (id INT PRIMARY KEY, who TEXT DEFAULT current_user)");
        for (String user : List.of("ada", "bo")) {
            Connection own = connect("&password=unused&user=" + user);
            equal(query(own, "SELECT current_user"), user);
            equal(query(own, "UPSERT INTO visits (id) VALUES (1) RETURNING who"), user);
            equal(query(own, "SELECT COUNT(*) FROM visits WHERE who = current_user()"), "1");
        }
        update("DROP TABLE visits");
    }

    @Check
    void nullability() throws SQLException {
        update(
                "CREATE TABLE seats (id INT PRIMARY KEY, hall INT, label TEXT NOT NULL, GLOBAL INDEX by_hall (hall PARTITION KEY) PROJECTION KEYS_ONLY)");
        equal(nulls("SELECT * FROM seats.by_hall"), "no yes yes");
        update("DROP TABLE seats");
        equal(nulls("SELECT id, name, pay, pay + 1 FROM people"), "no no yes unknown");
        equal(nulls("SELECT * FROM people"), "no no yes yes yes yes");
        equal(nulls("SELECT p.id, t.id FROM people p LEFT JOIN things t ON t.id = p.id"), "no yes");
        equal(
                nulls(
                        "SELECT p.id, q.id, t.id FROM people p JOIN people q ON p.id = q.id RIGHT JOIN things t ON t.id = p.id"),
                "yes yes no");
        equal(
                nulls("SELECT * FROM (SELECT p.name, t.id FROM people p FULL JOIN things t ON t.id = p.id) d"),
                "yes yes");
        equal(
                nulls(
                        "SELECT p.id, l.id FROM people p LEFT JOIN LATERAL (SELECT id FROM things WHERE id = p.id) l ON TRUE"),
                "no yes");
        equal(nulls("SELECT name FROM people GROUP BY ROLLUP (name)"), "yes");
        equal(nulls("SELECT id, name FROM people UNION SELECT id, NULL FROM people"), "no unknown");
        equal(nulls("SELECT (SELECT id FROM things WHERE id = 0)"), "unknown");
        equal(nulls("DELETE FROM people WHERE id = 1 RETURNING id, pay"), "no yes");
    }

    private interface Fact {
        String of(ResultSetMetaData columns, int column) throws SQLException;
    }

    private String sources(String query) throws SQLException {
        return facts(query, (columns, i) -> columns.getTableName(i) + ":" + columns.getColumnName(i));
    }

    private String nulls(String query) throws SQLException {
        return facts(query, (columns, i) -> List.of("no", "yes", "unknown").get(columns.isNullable(i)));
    }

    /** A fact of each column, on which the prepared statement and its result must agree. */
    private String facts(String query, Fact fact) throws SQLException {
        ResultSetMetaData before = prepare(query).getMetaData();
        ResultSetMetaData after = statement.executeQuery(query).getMetaData();
        StringJoiner facts = new StringJoiner(" ");
        for (int i = 1; i <= after.getColumnCount(); i++) {
            equal(fact.of(before, i), fact.of(after, i));
            facts.add(fact.of(after, i));
        }
        return facts.toString();
    }
}
