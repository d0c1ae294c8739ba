package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Compares the answers of statements with those that a release gave. Each line of a file is {@code STATEMENT --> ANSWER}.
 * Commas separate columns and semicolons rows; {@code #1} is an update count, and {@code !22001} an SQLSTATE. * An answer after {@code ==>} rests on a stored rule or view with the rules of documents.
 * An answer after {@code ~~>} depends on work in the background, so its statement is repeated until it gives that answer.
 */
final class ReleasedAnswers {
    private static final String ARROW = " --> ";
    private static final String STORED_ARROW = " ==> ";
    private static final String EVENTUAL_ARROW = " ~~> ";

    private ReleasedAnswers() {}

    /** Runs the statements in order. Recording completes lines without an answer, and never changes an answer. */
    static void check(String file, Connection connection) throws Exception {
        check(file, connection, ResultSet::getString);
    }

    /** The same for a file about stored data, which spells numbers without the zeros that the scale of their column adds. */
    static void checkStored(String file, Connection connection) throws Exception {
        check(
                file,
                connection,
                (result, column) -> result.getObject(column) instanceof BigDecimal number
                        ? number.stripTrailingZeros().toPlainString()
                        : result.getString(column));
    }

    private interface Spelling {
        String of(ResultSet result, int column) throws SQLException;
    }

    private static void check(String file, Connection connection, Spelling spelling) throws Exception {
        List<String> released = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (String line : Files.readAllLines(Released.file(file))) {
            if (line.contains(EVENTUAL_ARROW)) {
                String[] sides = line.split(EVENTUAL_ARROW, 2);
                // A statement that has failed may be the one whose work this waits for.
                assertThat(changed).as("Changed answers before %s", sides[0]).isEmpty();
                Eventually.holds(() -> assertThat(answer(connection, sides[0], spelling))
                        .as(sides[0])
                        .isEqualTo(sides[1]));
                released.add(line);
                continue;
            }
            String arrow = line.contains(STORED_ARROW) ? STORED_ARROW : ARROW;
            String sql = line.split(arrow, 2)[0];
            String answer = answer(connection, sql, spelling);
            String expected = Released.RECORD && line.equals(sql) ? sql + ARROW + answer : line;
            released.add(expected);
            if (!expected.equals(sql + arrow + answer)) {
                changed.add(line + ", but now " + answer);
            }
        }
        if (Released.RECORD) {
            Files.write(Released.file(file), released);
        }
        assertThat(changed)
                .as(
                        "Changed answers of %s. Edit a line only to correct a wrong result, and add it to the changelog",
                        file)
                .isEmpty();
    }

    private static String answer(Connection connection, String sql, Spelling spelling) {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) ? text(statement.getResultSet(), spelling) : "#" + statement.getUpdateCount();
        } catch (SQLException failure) {
            return "!" + failure.getSQLState();
        }
    }

    private static String text(ResultSet result, Spelling spelling) throws SQLException {
        StringJoiner rows = new StringJoiner(";");
        while (result.next()) {
            StringJoiner row = new StringJoiner(",");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                // The files spell truth values out, which getString does not in the dialect postgresql.
                boolean isTruth =
                        Boolean.class.getName().equals(result.getMetaData().getColumnClassName(i));
                row.add(isTruth ? String.valueOf(result.getObject(i)) : spelling.of(result, i));
            }
            rows.add(row.toString());
        }
        return rows.toString();
    }
}
