package io.partita.tck.jdbc;

import io.partita.jdbc.PartitaDataSource;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;

/** Chapter 9, connections. */
final class Connections extends Section {
    @Check
    void theDriver() throws Exception {
        Driver driver = DriverManager.getDriver(url);
        yes(driver.acceptsURL(url));
        no(driver.acceptsURL("jdbc:other:"));
        equal(driver.connect("jdbc:other:", new Properties()), null);
        refused("08001", () -> driver.acceptsURL(null));
        yes(Arrays.stream(driver.getPropertyInfo(url, null))
                .anyMatch(property -> property.name.equals("consistentReads") && property.value.equals("true")));
        equal(driver.getMinorVersion(), connection.getMetaData().getDriverMinorVersion());
    }

    @Check
    void aDataSource() throws Exception {
        PartitaDataSource source = new PartitaDataSource();
        source.setUrl(url);
        source.setLoginTimeout(30);
        try (Connection opened = source.getConnection()) {
            equal(query(opened, "SELECT name FROM people WHERE id = 1"), "Ada");
        }
        equal(source.getLoginTimeout(), 30);
        equal(source.unwrap(PartitaDataSource.class), source);
    }

    @Check
    void defaultsAndSettings() throws Exception {
        yes(connection.getAutoCommit());
        no(connection.isReadOnly());
        connection.setCatalog("ignored");
        equal(connection.getCatalog(), null);
        refused("22023", () -> connection.setSchema("other"));
        equal(connection.getSchema(), "public");
        equal(connection.getTypeMap(), Map.of());
        connection.setNetworkTimeout(Runnable::run, 30_000);
        equal(connection.getNetworkTimeout(), 30_000);
        refused("22023", () -> connection.setNetworkTimeout(Runnable::run, -1));
        refused("22023", () -> connection.setHoldability(0));
        connection.setHoldability(ResultSet.CLOSE_CURSORS_AT_COMMIT);
        equal(connection.getWarnings().getSQLState(), "01S02");
        connection.setReadOnly(true);
        yes(connection.getMetaData().isReadOnly());
        refused("25006", () -> update("DELETE FROM people"));
        yes(connection.isWrapperFor(Connection.class));
        refused("22023", () -> connection.unwrap(Statement.class));
    }

    @Check
    void clientInfo() throws Exception {
        equal(
                text(connection.getMetaData().getClientInfoProperties(), "NAME"),
                "ApplicationName; ClientHostname; ClientUser");
        connection.setClientInfo("ApplicationName", "report");
        equal(connection.getClientInfo("ApplicationName"), "report");
        equal(connect("").getClientInfo("ApplicationName"), null);
        Properties all = new Properties();
        all.setProperty("ClientUser", "ada");
        connection.setClientInfo(all);
        equal(connection.getClientInfo(), all);
        connection.setClientInfo("ClientUser", null);
        yes(connection.getClientInfo().isEmpty());
        connection.setClientInfo("ClientUser", "x".repeat(1_001));
        equal(connection.getClientInfo("ClientUser").length(), 1_000);
        equal(connection.getWarnings().getSQLState(), "01S02");
        connection.close();
        yes(refused("08003", () -> connection.setClientInfo(all)) instanceof SQLClientInfoException);
    }

    @Check
    void closingAndAborting() throws Exception {
        ResultSet rows = statement.executeQuery("SELECT id FROM people");
        yes(connection.isValid(30));
        refused("22023", () -> connection.isValid(-1));
        connection.close();
        connection.close();
        yes(connection.isClosed());
        yes(statement.isClosed());
        yes(rows.isClosed());
        no(connection.isValid(0));
        refused("08003", () -> rows.next());
        Connection other = connect("");
        refused("22023", () -> other.abort(null));
        other.abort(Runnable::run);
        yes(other.isClosed());
    }
}
