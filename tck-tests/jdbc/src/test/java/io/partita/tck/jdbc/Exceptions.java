package io.partita.tck.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import io.partita.jdbc.PartitaConnection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLSyntaxErrorException;
import java.util.Map;

/** Chapter 8, exceptions, and what they mean to a pool (chapter 11). */
final class Exceptions extends Section {
    @Check
    void categories() throws Exception {
        yes(refused("42601", () -> query("SELEC 1")) instanceof SQLSyntaxErrorException);
        yes(refused("42P01", () -> query("SELECT * FROM absent")) instanceof SQLSyntaxErrorException);
        yes(refused("22012", () -> query("SELECT id / 0 FROM people")) instanceof SQLDataException);
        yes(
                refused("22001", () -> update("UPDATE people SET name = ? WHERE id = 1", "x".repeat(21)))
                        instanceof SQLDataException);
        yes(
                refused("23505", () -> update("INSERT INTO people (id, name) VALUES (1, 'x')"))
                        instanceof SQLIntegrityConstraintViolationException);
        yes(
                refused("23502", () -> update("INSERT INTO people (id) VALUES (9)"))
                        instanceof SQLIntegrityConstraintViolationException);
        connection.close();
        yes(refused("08003", connection::createStatement) instanceof SQLNonTransientConnectionException);
    }

    @Check
    void warnings() throws Exception {
        statement.execute("SELECT /*+ SCAN(warn) */ id FROM people");
        equal(statement.getWarnings().getSQLState(), "01P01");
        statement.clearWarnings();
        equal(statement.getWarnings(), null);
        statement.execute("SELECT /*+ SCAN(warn) */ id FROM people");
        statement.execute("SELECT id FROM people WHERE id = 1");
        equal(statement.getWarnings(), null);
        connection.setClientInfo("first", "x");
        connection.setClientInfo("second", "x");
        yes(connection.getWarnings().getNextWarning().getMessage().contains("second"));
        connection.clearWarnings();
        equal(connection.getWarnings(), null);
    }

    @Check
    void unsupportedFeaturesKeepAPooledConnection() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            Connection pooled = pool.getConnection();
            Connection physical = pooled.unwrap(PartitaConnection.class);
            PreparedStatement prepared = pooled.prepareStatement("SELECT ?");
            ResultSet row = pooled.createStatement().executeQuery("SELECT 'x'");
            yes(row.next());
            yes(refused("HYC00", pooled::createSQLXML) instanceof SQLFeatureNotSupportedException);
            refused("HYC00", () -> pooled.prepareCall("{call p()}"));
            refused("HYC00", () -> pooled.createStruct("t", new Object[0]));
            refused("HYC00", () -> pooled.setTypeMap(Map.of("t", String.class)));
            refused("HYC00", () -> prepared.setSQLXML(1, null));
            refused("HYC00", () -> prepared.setRef(1, null));
            refused("HYC00", () -> prepared.setRowId(1, null));
            refused("HYC00", () -> row.getSQLXML(1).setString("<a/>"));
            refused("HYC00", () -> row.updateSQLXML(1, null));
            refused("HYC00", () -> row.getRef(1));
            refused("HYC00", () -> row.getRowId(1));
            refused("HYC00", () -> row.getCursorName());
            refused("HYC00", () -> row.previous());
            refused("HYC00", () -> row.deleteRow());
            pooled.close();
            try (Connection again = pool.getConnection()) {
                equal(again.unwrap(PartitaConnection.class), physical);
            }
        }
    }
}
