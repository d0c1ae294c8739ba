package io.partita.tck.sql.differential;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** A PostgreSQL server of its own. */
final class PostgreSql implements Reference, AutoCloseable {
    private static final int MILLISECONDS = 5_000;

    private final PostgreSqlServer server;

    private final String dialect;

    private PostgreSql(PostgreSqlServer server, String dialect) {
        this.dialect = dialect;
        this.server = server;
    }

    static PostgreSql start() throws IOException {
        return start("sql");
    }

    static PostgreSql start(String dialect) throws IOException {
        return new PostgreSql(PostgreSqlServer.start(), dialect);
    }

    @Override
    public String dialect() {
        return dialect;
    }

    @Override
    public Connection connect() throws SQLException {
        Connection connection = server.connect("preferQueryMode=simple");
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET search_path = pg_temp; SET statement_timeout = " + MILLISECONDS);
        }
        return connection;
    }

    @Override
    public String type(Kind kind) {
        return kind == Kind.NUMBER ? "NUMERIC" : kind == Kind.STRING ? "TEXT" : kind.name();
    }

    @Override
    public boolean isWhole() {
        return true;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    @Override
    public String toString() {
        return "PostgreSQL";
    }
}
