package io.partita.tck.jdbc;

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
}
