package io.partita.tck.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** DBeaver's generic driver: it limits rows with {@code setMaxRows}, and scrolls past the earlier pages. */
final class DbeaverCalls extends GridCalls {
    @Override
    DriverDefinition definition() throws Exception {
        return DriverDefinition.dbeaver();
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
}
