package io.partita.examples.patterns;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Executes the statements of a pattern, and keeps a row for each step that it measures. Not safe for threads. */
final class CostSheet {
    /** Eventually consistent reads cost what they do at Amazon by default. */
    static final String DATABASE = "jdbc:partita:mem:?consistentReads=false";

    /** A database that refuses requests above its capacity, and a driver that reports the first refusal. */
    static final String THROTTLED = DATABASE + "&throttle=true&retries=0";

    static final String REFUSED = "refused";

    private static final String NO_CAPACITY = "53400";
    private static final Pattern ACCESS_PATH = Pattern.compile(
            "(?m)^ *((?:KeyLookup|BatchKeyLookup|KeyQuery|IndexQuery|KeyRange|IndexRange|SegmentedScan) [\\w.]+|FanOut)");

    private final List<CostRow> steps = new ArrayList<>();

    /** Executes a statement that is not measured. Returns the rows of a query. */
    static List<String> execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return run(statement, parameters);
        }
    }

    private static List<String> run(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        List<String> found = new ArrayList<>();
        if (statement.execute()) {
            ResultSet rows = statement.getResultSet();
            while (rows.next()) {
                StringJoiner row = new StringJoiner(", ");
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(rows.getString(i));
                }
                found.add(row.toString());
            }
        }
        return found;
    }

    /** Whether a statement failed because the store throttled it. */
    static boolean isThrottled(SQLException failure) {
        return NO_CAPACITY.equals(failure.getSQLState());
    }

    /** Executes a statement as a step. */
    void measure(String step, Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            try {
                List<String> rows = run(statement, parameters);
                int count = statement.getUpdateCount() < 0 ? rows.size() : statement.getUpdateCount();
                boolean isValue = rows.size() == 1 && rows.get(0).matches("[\\d.]+");
                add(step, statement, isValue ? rows.get(0) : count + (count == 1 ? " row" : " rows"), rows);
            } catch (SQLException failure) {
                if (!isThrottled(failure)) {
                    throw failure;
                }
                add(step, statement, REFUSED, List.of());
            }
        }
    }

    /** Writes rows one by one without a pause, until the store refuses one. The step has the units of one write. */
    void burst(String step, Connection connection, String sql, List<List<Object>> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            String result = "all written";
            double units = 0;
            try {
                for (List<Object> row : rows) {
                    run(statement, row.toArray());
                    units = statement.unwrap(PartitaStatement.class).consumed().writeUnits();
                }
            } catch (SQLException failure) {
                if (!isThrottled(failure)) {
                    throw failure;
                }
                result = REFUSED;
            }
            steps.add(new CostRow(step, "", 0, units, result, List.of()));
        }
    }

    /** Adds the last execution of a statement as a step. */
    void add(String step, Statement statement, String result, List<String> rows) throws SQLException {
        PartitaStatement executed = statement.unwrap(PartitaStatement.class);
        String path = ACCESS_PATH
                .matcher(Objects.requireNonNullElse(executed.plan(), ""))
                .results()
                .map(line -> "`" + line.group(1) + "`")
                .distinct()
                .collect(Collectors.joining(", "));
        ConsumedUnits units = executed.consumed();
        steps.add(new CostRow(step, path, units.readUnits(), units.writeUnits(), result, rows));
    }

    List<CostRow> steps() {
        return List.copyOf(steps);
    }

    /** The table that the manual shows. */
    @Override
    public String toString() {
        return steps.stream()
                .map(CostRow::toString)
                .collect(Collectors.joining(
                        "\n",
                        "| step | access path | read units | write units | result |\n|---|---|---|---|---|\n",
                        "\n"));
    }
}
