package io.partita.tck.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;

/** A script, a plan, two edits, an export and an import in DBeaver, each on a SQL table, a document table and an entity view. */
final class DbeaverJobs extends Section {
    private interface Job {
        void run(Connection dbeaver, String table) throws Exception;
    }

    private void onEachKind(Job job) throws Exception {
        update("CREATE TABLE jars (id INT PRIMARY KEY, seen TIMESTAMPTZ, kilos NUMERIC, note TEXT)");
        update("CREATE TABLE shops (id NUMBER PARTITION KEY)");
        update("CREATE TABLE depot (pk STRING PARTITION KEY, sk STRING SORT KEY)");
        update("""
                CREATE VIEW stops AS SELECT id, seen, kilos, note, version FROM depot WHERE begins_with(sk, 'STOP#')
                WITH RULES (pk = 'VAN#' || id, sk = 'STOP#' || seen, id INT, kilos NUMBER,
                    seen STORED AS '2020-01-01T00:00:00.000Z', version DEFAULT 1 ON UPDATE version + 1)""");
        try {
            for (String table : List.of("jars", "shops", "stops")) {
                update("INSERT INTO " + table
                        + " (id, seen, kilos, note) VALUES (1, '2026-01-01T09:00:00.123Z', 2, 'gate')");
                job.run(connect(DriverDefinition.dbeaver().properties()), table);
            }
        } finally {
            update("DROP TABLE jars, shops, depot CASCADE");
        }
    }

    private static DbeaverGrid grid(Connection dbeaver, String table) throws SQLException {
        return new DbeaverGrid(dbeaver, table, "SELECT t.* FROM public." + table + " AS t");
    }

    @Check
    void aScriptRollsBack() throws Exception {
        equal(DriverDefinition.dbeaverProvider(), "postgresql");
        onEachKind((dbeaver, table) -> {
            Statement editor = dbeaver.createStatement();
            equal(query(dbeaver, "SELECT reset_val FROM pg_settings WHERE name = 'search_path'"), "public");
            editor.execute("SET search_path = \"public\"");
            editor.execute("BEGIN");
            equal(editor.executeUpdate("DELETE FROM " + table + " WHERE id = 1"), 1);
            editor.execute("ROLLBACK");
            equal(editor.getWarnings(), null);
            equal(query("SELECT note FROM " + table), "gate");
        });
    }

    @Check
    void aPlanIsATree() throws Exception {
        onEachKind((dbeaver, table) -> {
            dbeaver.setAutoCommit(false);
            for (String options : List.of("", ",ANALYZE,VERBOSE,COSTS FALSE,SETTINGS,BUFFERS,WAL,TIMING FALSE")) {
                ResultSet result = dbeaver.createStatement()
                        .executeQuery("EXPLAIN (FORMAT XML" + options + ") SELECT note FROM " + table
                                + " WHERE note < 'ö' ORDER BY kilos");
                yes(result.next());
                SQLXML xml = result.getSQLXML(1);
                Document plan = DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(xml.getBinaryStream());
                yes(plan.getElementsByTagName("Plans").getLength() > 0);
                yes(plan.getDocumentElement().getTextContent().contains("note < 'ö'"));
                equal(xml.getString().contains("<actual-"), !options.isEmpty());
                dbeaver.rollback();
            }
        });
    }

    @Check
    void twoEditsOfARowAreBothSaved() throws Exception {
        onEachKind((dbeaver, table) -> {
            DbeaverGrid grid = grid(dbeaver, table);
            grid.edit("kilos", "6");
            grid.edit("note", "dock");
            equal(query("SELECT kilos, note FROM " + table), "6 dock");
            equal(query("SELECT version FROM depot"), table.equals("stops") ? "3" : "");
        });
    }

    @Check
    void anExportIsImportedAgain() throws Exception {
        onEachKind((dbeaver, table) -> {
            DbeaverGrid grid = grid(dbeaver, table);
            Map<String, String> line = grid.texts();
            String rows = query("SELECT * FROM " + table);
            update("DELETE FROM " + table);
            dbeaver.setAutoCommit(false);
            grid.insert(line);
            dbeaver.commit();
            equal(query("SELECT * FROM " + table), rows);
        });
    }

    @Check
    void onlyAnEntityViewWithItsKeyCountsAsATable() throws Exception {
        onEachKind((dbeaver, table) -> {
            update("CREATE OR REPLACE VIEW notes AS SELECT note FROM " + table);
            equal(
                    query(
                            dbeaver,
                            "SELECT relname, relkind FROM pg_class WHERE relname IN ('notes', 'stops') ORDER BY 1"),
                    "notes v; stops r");
            equal(
                    query(
                            dbeaver,
                            "SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'stops'::regclass"),
                    "PRIMARY KEY (id, seen)");
            // Migration tools choose between DROP TABLE and DROP VIEW by these.
            equal(
                    query(dbeaver, "SELECT table_type FROM information_schema.tables WHERE table_name = 'stops'"),
                    "VIEW");
            equal(text(dbeaver.getMetaData().getTables(null, null, "stops", null), "TABLE_TYPE"), "VIEW");
        });
    }
}
