package io.partita.tck.sql.estimates;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.PartitaStatement;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A connection with one statement, which reads each result to its end. */
public final class Client implements AutoCloseable {
    private final Connection connection;
    private final Statement statement;

    public Client(String url) throws SQLException {
        this.connection = DriverManager.getConnection(url);
        this.statement = connection.createStatement();
    }

    public Statement statement() {
        return statement;
    }

    /** Runs the statements of a script, one a line. */
    public Client script(String lines) throws SQLException {
        for (String line : lines.lines().toList()) {
            run(line);
        }
        return this;
    }

    /** Gives the planner the current sizes of tables, which it would otherwise learn within seconds. */
    Client describeAgain(String... tables) throws SQLException {
        for (String table : tables) {
            run("COMMENT ON TABLE " + table + " IS 'loaded'");
        }
        return this;
    }

    /** The first column of the result; empty for a write. */
    public List<String> run(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        if (statement.execute(text)) {
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    /** The dump of all tables, without its comments. */
    public String dump() throws SQLException {
        StringWriter script = new StringWriter();
        connection.unwrap(PartitaConnection.class).dump(script, true, (stage, done, total) -> {});
        return script.toString().replaceAll("(?m)^--.*", "");
    }

    /** What the lines of EXPLAIN with this name say. */
    List<String> explained(String name, String text) throws SQLException {
        return run("EXPLAIN " + text).stream()
                .map(String::strip)
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList();
    }

    /** The items that a statement reads. */
    public long items(String text) throws SQLException {
        run(text);
        return consumed().itemsRead();
    }

    public ConsumedUnits consumed() throws SQLException {
        return statement.unwrap(PartitaStatement.class).consumed();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
