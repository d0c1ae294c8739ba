package io.partita.tck.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/** DBeaver's provider for PostgreSQL: it limits rows with {@code setMaxRows}, and scrolls past the earlier pages. */
final class DbeaverCalls extends GridCalls {
    @Override
    DriverDefinition definition() throws Exception {
        return DriverDefinition.dbeaver();
    }

    @Override
    String properties() throws Exception {
        return definition().properties();
    }

    @Override
    int pageSize() {
        return 200;
    }

    @Override
    ResultSet page(String clauses, int offset) throws SQLException {
        Statement grid = connection.createStatement(
                offset > 0 ? ResultSet.TYPE_SCROLL_INSENSITIVE : ResultSet.TYPE_FORWARD_ONLY,
                ResultSet.CONCUR_READ_ONLY);
        grid.setMaxRows(offset + pageSize());
        yes(grid.execute(
                clauses.isEmpty()
                        ? "SELECT * FROM " + qualifier() + "things"
                        : "SELECT x.* FROM " + qualifier() + "things x" + clauses));
        ResultSet rows = grid.getResultSet();
        if (offset > 0) {
            yes(rows.absolute(offset));
        }
        return rows;
    }

    @Override
    String cellUpdate(String column) throws SQLException {
        return "UPDATE " + qualifier() + "things\n\tSET " + column + "=?\n\tWHERE id=?";
    }

    @Check
    void treeAndColumns() throws Exception {
        fill(1);
        equal(
                text(
                        statement.executeQuery(
                                "SELECT db.oid,db.* FROM pg_catalog.pg_database db WHERE datname='partita'"),
                        "datname"),
                "partita");
        yes(text(statement.executeQuery("""
                SELECT c.oid,c.*,d.description,pg_catalog.pg_get_expr(c.relpartbound, c.oid) as partition_expr,
                    pg_catalog.pg_get_partkeydef(c.oid) as partition_key
                FROM pg_catalog.pg_class c
                LEFT OUTER JOIN pg_catalog.pg_description d ON d.objoid=c.oid AND d.objsubid=0 AND d.classoid='pg_class'::regclass
                WHERE c.relnamespace=2200 AND c.relkind not in ('i','I','c')"""), "relname", "relkind").contains("things r"));
        equal(
                new DbeaverGrid(connection, "things", "SELECT * FROM things")
                        .texts()
                        .keySet(),
                Set.of("id", "address", "tags"));
    }
}
