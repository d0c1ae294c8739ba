package io.partita.shell.session;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.io.BufferedReader;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** A script whose first line is {@code -- dialect: sql} runs in that dialect, whichever the connection has. Dumps begin so.
 * They name each meaning of edition 3 that they need, and so run in an edition before it. */
final class ScriptDialect {
    private static final String DIALECT = "sql";
    private static final String FIRST_LINE = "-- dialect: " + DIALECT;
    private static final String OF_DUMP = FIRST_LINE + "\n-- A dump of Partita.";
    private static final int EDITION_OF_DUMPS = 2;

    /** Runs the statements, and returns whether all succeeded. */
    @FunctionalInterface
    interface Statements {
        boolean run() throws IOException, SQLException;
    }

    private ScriptDialect() {}

    static boolean during(BufferedReader script, Connection connection, Statements statements)
            throws IOException, SQLException {
        if (begins(script, OF_DUMP)
                && Integer.parseInt(connection.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.EDITION))
                        > EDITION_OF_DUMPS) {
            return with(
                    connection,
                    ConnectionProperty.EDITION,
                    String.valueOf(EDITION_OF_DUMPS),
                    () -> inSql(connection, statements));
        }
        return begins(script, FIRST_LINE + "\n") ? inSql(connection, statements) : statements.run();
    }

    static boolean inSql(Connection connection, Statements statements) throws IOException, SQLException {
        return with(connection, ConnectionProperty.DIALECT, DIALECT, statements);
    }

    private static boolean with(Connection connection, ConnectionProperty property, String value, Statements statements)
            throws IOException, SQLException {
        PartitaConnection properties = connection.unwrap(PartitaConnection.class);
        String before = properties.getProperty(property);
        properties.setProperty(property, value);
        try {
            return statements.run();
        } finally {
            if (!connection.isClosed()) {
                properties.setProperty(property, before);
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
