package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** As {@link PostgreSqlTest}, in the dialect {@code postgresql}. Values must have PostgreSQL's very text, and refusals its SQLSTATE, but for a {@link DialectDifference}. */
@Tag("postgresql")
class PostgreSqlDialectTest {
    private static final long SEEDS = Long.getLong("differential.seeds", Level.pick(2, 20));
    private static final int EACH = Integer.getInteger("differential.queries", 100);

    private static PostgreSql server;
    private static RandomStatements statements;

    @BeforeAll
    static void start() throws IOException {
        server = PostgreSql.start("postgresql");
        statements = new RandomStatements(server, EACH);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        statements.nearlyAllWereJudged();
    }

    @TestFactory
    Stream<DynamicTest> plainValues() {
        return statements.tests(SEEDS);
    }

    @TestFactory
    Stream<DynamicTest> documents() {
        return forEachSeed(choices -> {
            RandomDocuments random = new RandomDocuments(choices);
            compare(
                    Stream.concat(
                                    RandomDocuments.SCHEMA.stream(),
                                    IntStream.range(0, 5).mapToObj(random::insert))
                            .toList(),
                    Stream.generate(random::statement)
                            .limit(EACH)
                            .map(text -> new RandomValues.Script(
                                    text.startsWith("SELECT") ? text : text + "; " + RandomDocuments.ALL_ROWS,
                                    Set.of(DialectDifference.UNNEEDED_OPERAND)))
                            .toList());
        });
    }

    @TestFactory
    Stream<DynamicTest> typedValues() {
        return forEachSeed(choices -> {
            RandomValues random = new RandomValues(choices);
            compare(random.schema(), random.scripts());
        });
    }

    private static Stream<DynamicTest> forEachSeed(ThrowingConsumer<Choices> test) {
        return Seeds.orElse(LongStream.rangeClosed(1, SEEDS))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> test.accept(Choices.of(seed))));
    }

    private static void compare(List<String> schema, List<RandomValues.Script> scripts) throws SQLException {
        try (Connection reference = server.connect();
                Connection ours = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            for (Connection connection : List.of(reference, ours)) {
                Databases.execute(connection, schema);
                connection.setAutoCommit(false);
            }
            List<String> complaints = new ArrayList<>();
            int refused = 0;
            for (RandomValues.Script script : scripts) {
                List<String> messages = new ArrayList<>();
                String expected = answer(reference, script.text(), messages);
                String actual = answer(ours, script.text(), messages);
                refused += expected.startsWith("!") ? 1 : 0;
                if (!actual.equals(expected)
                        && script.allowed().stream().noneMatch(difference -> difference.explains(expected, actual))) {
                    complaints.add(
                            script.text() + "\n expected " + expected + "\n but got  " + actual + " " + messages);
                }
            }

            assertThat(complaints).isEmpty();
            assertThat(refused).isLessThan(scripts.size() / 2);
        }
    }

    /** The cells and the SQLSTATEs of the statements of one transaction, which is then rolled back. */
    private static String answer(Connection connection, String script, List<String> messages) throws SQLException {
        StringJoiner values = new StringJoiner(" | ");
        for (String text : script.split("; ", -1)) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.execute(text) ? statement.getResultSet() : null) {
                List<String> cells = new ArrayList<>();
                while (rows != null && rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        cells.add(Objects.requireNonNullElse(rows.getString(column), "NULL"));
                    }
                }
                cells.forEach(values::add);
            } catch (SQLException refused) {
                values.add("!" + refused.getSQLState());
                messages.add(refused.getMessage());
            }
        }
        connection.rollback();
        return values.toString();
    }
}
