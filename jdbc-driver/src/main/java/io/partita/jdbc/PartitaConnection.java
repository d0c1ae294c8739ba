package io.partita.jdbc;

import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.SQLException;

/** What a connection of this driver says beyond JDBC; {@code connection.unwrap(PartitaConnection.class)}. */
public interface PartitaConnection extends Connection {

    /**
     * The value that a property has on this connection.
     *
     * @throws SQLException if the connection is closed
     */
    String getProperty(ConnectionProperty property) throws SQLException;

    /**
     * Sets a property for the statements that are executed on this connection from now on.
     *
     * @throws SQLException 22023 if the property has no such value
     */
    void setProperty(ConnectionProperty property, String value) throws SQLException;

    /**
     * Finds out what became of a transaction whose commit failed with {@link UnknownOutcomeException}. It sends the same request again,
     * which the store does not do twice; if it had not been done, it may be done now. So this is for a program that wants the
     * transaction to happen. It answers for 9 minutes after the commit, in the same JVM, on any connection of the same URL.
     *
     * @param token of the exception
     * @throws SQLException if the connection is closed
     */
    TransactionOutcome resolve(String token) throws SQLException;

    /**
     * Whether statements run in a transaction: after BEGIN, or because autocommit is off.
     *
     * @throws SQLException if the connection is closed
     */
    default boolean isInTransaction() throws SQLException {
        return !getAutoCommit();
    }
}
