package io.partita.shell.session;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.io.BufferedReader;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** A script whose first line is {@code -- dialect: sql} runs in that dialect, whichever the connection has. Dumps begin so. */
final class ScriptDialect {
    private static final String DIALECT = "sql";
    private static final String FIRST_LINE = "-- dialect: " + DIALECT;

    /** Runs the statements, and returns whether all succeeded. */
    @FunctionalInterface
    interface Statements {
        boolean run() throws IOException;
    }

    private ScriptDialect() {}

    static boolean during(BufferedReader script, Connection connection, Statements statements)
            throws IOException, SQLException {
        return declaresDialect(script) ? inSql(connection, statements) : statements.run();
    }

    static boolean inSql(Connection connection, Statements statements) throws IOException, SQLException {
        PartitaConnection properties = connection.unwrap(PartitaConnection.class);
        String before = properties.getProperty(ConnectionProperty.DIALECT);
        properties.setProperty(ConnectionProperty.DIALECT, DIALECT);
        try {
            return statements.run();
        } finally {
            if (!connection.isClosed()) {
                properties.setProperty(ConnectionProperty.DIALECT, before);
            }
        }
    }

    /** Reads no further than the first difference, because a pipe may have no more yet. The script stays at its beginning. */
    private static boolean declaresDialect(BufferedReader script) throws IOException {
        script.mark(FIRST_LINE.length() + 2);
        int same = 0;
        while (same < FIRST_LINE.length() && script.read() == FIRST_LINE.charAt(same)) {
            same++;
        }
        boolean declares = same == FIRST_LINE.length() && "\r\n".indexOf(script.read()) >= 0;
        script.reset();
        return declares;
    }
}
