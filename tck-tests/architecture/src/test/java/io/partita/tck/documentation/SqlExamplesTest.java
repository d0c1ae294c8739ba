package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The statements of the pages run, in a new database for each page.
 *
 * <p>Comments that begin with {@code -->} say what a statement answers: its rows, or the SQLSTATE that it fails with.
 */
class SqlExamplesTest {
    private static final String ANSWER = "--> ";
    private static final Pattern COMMENT = Pattern.compile("(^|\\s+)-- .*$");

    private final List<String> differences = new ArrayList<>();

    static Stream<Page> pages() {
        return Page.all().stream().filter(page -> page.examples().stream().anyMatch(SqlExamplesTest::isSql));
    }

    private static boolean isSql(Example example) {
        return example.language().equals("sql");
    }

    @ParameterizedTest
    @MethodSource("pages")
    void answerAsThePageSays(Page page) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:")) {
            for (Example example : page.examples()) {
                if (isSql(example)) {
                    List<String> last = execute(connection, page, example);
                    check(page + ":" + example.line(), last, page.outputOf(example));
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private void check(String place, List<String> rows, List<String> expected) {
        String answer = String.join("\n", rows);
        if (!expected.isEmpty() && !Output.pattern(expected).matcher(answer).matches()) {
            differences.add(place + " answers:\n" + answer + "\n");
        }
    }

    /** Executes the statements of an example; returns the rows of the last one. */
    private List<String> execute(Connection connection, Page page, Example example) throws SQLException {
        List<String> rows = List.of();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < example.lines().size(); i++) {
            String line = example.lines().get(i);
            if (line.startsWith(ANSWER)) {
                continue;
            }
            Matcher comment = COMMENT.matcher(line);
            text.append(comment.replaceFirst("")).append('\n');
            boolean isLast =
                    example.lines().stream().skip(i + 1L).allMatch(below -> below.isBlank() || below.startsWith("--"));
            boolean isInBlock = text.toString().split("\\$\\$", -1).length % 2 == 0;
            if (!text.toString().isBlank()
                    && !isInBlock
                    && (isLast
                            || text.toString()
                                    .stripTrailing()
                                    .endsWith(text.indexOf("FROM STDIN") < 0 ? ";" : "\\."))) {
                List<String> expected = example.lines().stream()
                        .skip(i + 1L)
                        .takeWhile(below -> below.startsWith(ANSWER))
                        .map(below -> below.substring(ANSWER.length()))
                        .toList();
                String place = page + ":" + (example.line() + i);
                rows = rows(connection, text.toString(), place, !expected.isEmpty());
                check(place, rows, expected);
                text.setLength(0);
            }
        }
        return rows;
    }

    private static List<String> rows(Connection connection, String text, String place, boolean mayFail)
            throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(text)) {
                return texts;
            }
            ResultSet rows = statement.getResultSet();
            while (rows.next()) {
                List<String> values = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    values.add(rows.getString(i));
                }
                texts.add(String.join(" | ", values));
            }
            return texts;
        } catch (SQLException failure) {
            if (mayFail) {
                return List.of(failure.getSQLState());
            }
            throw new SQLException(place + ": " + failure.getMessage(), failure.getSQLState(), failure);
        }
    }
}
