package io.partita.shell.session;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.older.OlderDump;
import io.partita.jdbc.open.ConnectionProperty;
import java.io.BufferedReader;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** A script whose first line is {@code -- dialect: sql} runs in that dialect, whichever the connection has. Dumps begin so. */
final class ScriptDialect {
    private static final String DIALECT = "sql";
    private static final String FIRST_LINE = "-- dialect: " + DIALECT + "\n";

    /** Runs the statements, and returns whether all succeeded. */
    @FunctionalInterface
    interface Statements {
        boolean run() throws IOException, SQLException;
    }

    private ScriptDialect() {}

    static boolean isOlderDump(BufferedReader script) throws IOException {
        return begins(script, FIRST_LINE + OlderDump.TITLE);
    }

    static boolean during(BufferedReader script, Connection connection, Statements statements)
            throws IOException, SQLException {
        return begins(script, FIRST_LINE) ? inSql(connection, statements) : statements.run();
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

    /** Takes any line end, and reads no further than the first difference, because a pipe may have no more yet. The script stays at its beginning. */
    private static boolean begins(BufferedReader script, String start) throws IOException {
        script.mark(2 * start.length());
        boolean isSame = true;
        int last = 0;
        for (int place = 0; isSame && place < start.length(); place++) {
            int next = script.read();
            last = last == '\r' && next == '\n' ? script.read() : next;
            isSame = (last == '\r' ? '\n' : last) == start.charAt(place);
        }
        script.reset();
        return isSame;
    }
}
