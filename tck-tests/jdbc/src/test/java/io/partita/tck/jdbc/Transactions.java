package io.partita.tck.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;

/** Chapter 10, transactions. */
final class Transactions extends Section {
    private static final String NAME = "SELECT name FROM people WHERE id = 1";

    private void rename(String name) throws SQLException {
        update("UPDATE people SET name = ? WHERE id = 1", name);
    }

    @Check
    void boundaries() throws Exception {
        Connection other = connect("");
        rename("auto");
        equal(query(other, NAME), "auto");
        refused("25P01", () -> connection.rollback());
        connection.setAutoCommit(false);
        rename("undone");
        equal(query(NAME), "undone");
        equal(query(other, NAME), "auto");
        connection.rollback();
        equal(query(NAME), "auto");
        rename("committed");
        connection.commit();
        equal(query(other, NAME), "committed");
        rename("switched");
        connection.setAutoCommit(true);
        equal(query(other, NAME), "switched");
        connection.setAutoCommit(false);
        rename("abandoned");
        connection.close();
        equal(query(other, NAME), "switched");
    }

    @Check
    void isolation() throws Exception {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        equal(connection.getTransactionIsolation(), Connection.TRANSACTION_READ_COMMITTED);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        equal(connection.getTransactionIsolation(), Connection.TRANSACTION_SERIALIZABLE);
        refused("22023", () -> connection.setTransactionIsolation(3));
        connection.setAutoCommit(false);
        update("UPDATE people SET name = ? WHERE id = 2", query(NAME));
        connect("").createStatement().execute("UPDATE people SET name = 'other' WHERE id = 1");
        yes(refused("40001", connection::commit) instanceof SQLTransactionRollbackException);
        equal(query("SELECT name FROM people WHERE id <= 2 ORDER BY id"), "other; Bo");
    }

    @Check
    void savepoints() throws Exception {
        refused("25P01", () -> connection.setSavepoint());
        connection.setAutoCommit(false);
        rename("one");
        Savepoint named = connection.setSavepoint("named");
        equal(named.getSavepointName(), "named");
        rename("two");
        Savepoint later = connection.setSavepoint();
        connection.rollback(named);
        equal(query(NAME), "one");
        refused("3B001", () -> connection.rollback(later));
        connection.releaseSavepoint(named);
        refused("3B001", () -> connection.rollback(named));
        Savepoint ended = connection.setSavepoint();
        connection.commit();
        refused("3B001", () -> connection.rollback(ended));
    }

    @Check
    void resultsAndStatementsOutliveATransaction() throws Exception {
        connection.setAutoCommit(false);
        ResultSet rows = statement.executeQuery("SELECT id FROM people ORDER BY id");
        connection.commit();
        equal(text(rows), "1; 2; 3; 4; 5");
        connection.rollback();
        yes(connection.getMetaData().supportsOpenStatementsAcrossRollback());
        equal(text(statement.executeQuery(NAME)), "Ada");
    }
}
