package io.partita.tck.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** IntelliJ IDEA and DataGrip: they alias the table, and ask for one row more than a page has. */
final class IntellijCalls extends GridCalls {
    @Override
    DriverDefinition definition() throws Exception {
        return DriverDefinition.intellij();
    }

    @Override
    int pageSize() {
        return 500;
    }

    @Override
    ResultSet page(String clauses, int offset) throws SQLException {
        Statement grid = connection.createStatement();
        grid.setFetchSize(100);
        yes(grid.execute("SELECT t.*\nFROM " + qualifier() + "\"things\" t" + clauses + "\nLIMIT 501"
                + (offset > 0 ? " OFFSET " + offset : "")));
        return grid.getResultSet();
    }

    @Override
    String cellUpdate(String column) throws SQLException {
        return "UPDATE " + qualifier() + "\"things\" t SET t.\"" + column + "\" = ? WHERE t.\"id\" = ?";
    }

    @Check
    void treeAndColumns() throws Exception {
        fill(1);
        DatabaseMetaData meta = connection.getMetaData();
        no(meta.getCatalogs().next());
        String schema = connection.getSchema();
        equal(text(meta.getSchemas(null, "%"), "TABLE_SCHEM"), "public");
        equal(text(meta.getTableTypes()), "MATERIALIZED VIEW; SYSTEM TABLE; TABLE; VIEW");
        yes(text(meta.getTables(null, schema, "%", null), "TABLE_NAME", "TABLE_TYPE")
                .contains("people TABLE; things TABLE"));
        yes(text(meta.getColumns(null, schema, "%", "%"), "TABLE_NAME", "COLUMN_NAME")
                .contains("things id; things address; things tags"));
        equal(text(meta.getPrimaryKeys(null, schema, "things"), "COLUMN_NAME"), "id");
        equal(text(meta.getIndexInfo(null, schema, "people", false, true), "INDEX_NAME"), "PRIMARY; by_name");
        no(meta.getImportedKeys(null, schema, "things").next());
    }
}
