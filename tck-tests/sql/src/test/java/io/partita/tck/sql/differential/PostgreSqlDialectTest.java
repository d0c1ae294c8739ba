package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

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
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** As {@link PostgreSqlTest}, in the dialect {@code postgresql}. JSON, arrays and enums must have PostgreSQL's very text. */
@Tag("postgresql")
class PostgreSqlDialectTest {
    private static final long SEEDS = Long.getLong("differential.seeds", 20);
    private static final int EACH = Integer.getInteger("differential.queries", 100);
    private static final String REFUSED = "refused: ";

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
        return Seeds.orElse(LongStream.rangeClosed(1, SEEDS))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> compare(seed)));
    }

    private static void compare(long seed) throws SQLException {
        RandomDocuments random = new RandomDocuments(Choices.of(seed));
        List<String> rows = IntStream.range(0, 5).mapToObj(random::insert).toList();
        try (Connection reference = server.connect();
                Connection ours = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            for (Connection connection : List.of(reference, ours)) {
                Databases.execute(connection, RandomDocuments.SCHEMA);
                Databases.execute(connection, rows);
                connection.setAutoCommit(false);
            }
            SoftAssertions all = new SoftAssertions();
            int judged = 0;
            for (int i = 0; i < EACH; i++) {
                String text = random.statement();
                String expected = answer(reference, text);
                String actual = answer(ours, text);
                // Whether JSON of the wrong kind is reached depends on the order of evaluation.
                if (!expected.startsWith(REFUSED) && !actual.contains("test the value with JSONB_TYPEOF")) {
                    judged++;
                    all.assertThat(actual).as(text).isEqualTo(expected);
                }
            }
            all.assertAll();
            assertThat(judged).isGreaterThan(EACH * 3 / 4);
        }
    }

    private static String answer(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.execute(text)
                        ? statement.getResultSet()
                        : statement.executeQuery(RandomDocuments.ALL_ROWS)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    values.add(Objects.requireNonNullElse(rows.getString(column), "NULL"));
                }
            }
            return String.join(" | ", values);
        } catch (SQLException refused) {
            return REFUSED + refused.getMessage();
        } finally {
            connection.rollback();
        }
    }
}
