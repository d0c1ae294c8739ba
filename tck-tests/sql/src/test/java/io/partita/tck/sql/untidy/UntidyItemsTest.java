package io.partita.tck.sql.untidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Statements on the untidy items of an application give what a model on typed rows gives, or fail and change nothing.
 * The model also says when a statement may fail, so needless refusals fail the test.
 */
@Tag("scaled")
class UntidyItemsTest {
    private static final int STATEMENTS = 25;

    @TestFactory
    Stream<DynamicTest> embedded() {
        return seeds(Level.pick(8, 30, 150))
                .mapToObj(seed -> dynamicTest(
                        "seed " + seed, () -> run("jdbc:partita:mem:untidy" + seed, seed, new AtomicInteger(), false)));
    }

    @TestFactory
    Stream<DynamicTest> atAnImitationOfAmazonThatLagsAndFails() {
        return seeds(Level.pick(2, 8, 40)).mapToObj(seed -> dynamicTest("seed " + seed, () -> atAmazon(seed)));
    }

    private static LongStream seeds(int count) {
        return Seeds.orElse(LongStream.rangeClosed(1, count));
    }

    private static void atAmazon(long seed) throws IOException, SQLException {
        AtomicInteger untilFault = new AtomicInteger();
        try (AmazonImitation amazon = new AmazonImitation(table -> true, true)) {
            amazon.with((request, service) ->
                    request.operation().matches(".*Items?|Query|Scan") && untilFault.decrementAndGet() == 0
                            ? Answer.error(400, "ExpiredTokenException")
                            : service.apply(request));
            run(amazon.url(), seed, untilFault, true);
        }
    }

    /** @param untilFault the number of requests after which one fails */
    private static void run(String url, long seed, AtomicInteger untilFault, boolean hasFaults) throws SQLException {
        Random random = new Random(seed * 1_000_003);
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            List<Order> rows = fill(statement, random);
            for (int step = 1; step <= STATEMENTS; step++) {
                Case drawn = Case.drawn(rows, step, random);
                int fault = hasFaults && random.nextInt(4) == 0 ? 1 + random.nextInt(4) : 0;
                String description = "seed " + seed + ": " + drawn.text();
                untilFault.set(fault);
                try {
                    assertThat(answer(statement, drawn.text())).as(description).isEqualTo(drawn.answer());
                    assertThat(drawn.refusal()).as(description).isNull();
                    rows = drawn.after();
                } catch (SQLException failure) {
                    boolean hasFailed = fault > 0 && untilFault.get() <= 0;
                    assertThat(hasFailed || failure.getSQLState().equals(drawn.refusal()))
                            .as(description + ": " + failure.getSQLState() + " " + failure.getMessage())
                            .isTrue();
                }
                untilFault.set(0);
                assertThat(answer(statement, "SELECT id || ' ' || mark FROM items ORDER BY id"))
                        .as(description)
                        .isEqualTo(rows.stream()
                                .map(row -> row.id() + " " + row.mark())
                                .toList());
            }
        }
    }

    private static List<Order> fill(Statement statement, Random random) throws SQLException {
        statement.execute(
                "CREATE TABLE items (shop STRING PARTITION KEY, placed STRING SORT KEY, gsi STRING, GLOBAL INDEX by_gsi (gsi PARTITION KEY))");
        List<Order> rows = new ArrayList<>();
        for (int id = 0; id < 30; id++) {
            rows.add(Order.drawn(id, random));
            statement.execute("INSERT INTO items VALUE " + rows.get(id).item(random));
        }
        statement.execute(
                "CREATE VIEW orders AS SELECT shop, placed, id, zipCode, total, paid, status, mark FROM items WITH RULES (gsi = 'S#' || status)");
        return rows;
    }

    private static List<String> answer(Statement statement, String text) throws SQLException {
        if (!statement.execute(text)) {
            return List.of(String.valueOf(statement.getUpdateCount()));
        }
        List<String> values = new ArrayList<>();
        try (ResultSet rows = statement.getResultSet()) {
            while (rows.next()) {
                values.add(String.valueOf(rows.getString(1)));
            }
        }
        return values;
    }

    /** @param refusal the SQLSTATE with which the statement has to fail, or null */
    private record Case(String text, List<String> answer, List<Order> after, String refusal) {
        static Case drawn(List<Order> rows, int step, Random random) {
            int kind = random.nextInt(8);
            Condition condition = Condition.drawn(random, 2, kind >= 4);
            boolean fitsView = condition.name() == Condition.Name.KNOWN
                    && !condition.text().contains("gsi");
            String table = fitsView && random.nextBoolean() ? "orders" : "items";
            // The first row stays, so that some item has each known name.
            String where = " WHERE " + condition.text() + (kind == 7 ? " AND id > 0" : "");
            List<Order> found = rows.stream()
                    .filter(row -> condition.holds(row) && (kind != 7 || row.id() > 0))
                    .toList();
            boolean isRefused = condition.name() == Condition.Name.MISSPELT
                    || (condition.name() == Condition.Name.ABSENT && kind >= 4 && !found.isEmpty());
            String refusal = isRefused ? "42703" : null;
            List<String> count = List.of(String.valueOf(found.size()));
            return switch (kind) {
                case 0, 1 ->
                    new Case(
                            "SELECT id FROM " + table + where + " ORDER BY id",
                            found.stream().map(row -> String.valueOf(row.id())).toList(),
                            rows,
                            refusal);
                case 2 -> new Case("SELECT COUNT(*) FROM " + table + where, count, rows, refusal);
                case 3 ->
                    new Case(
                            "SELECT SUM(total) FROM " + table + where,
                            List.of(sum(found)),
                            rows,
                            refusal == null && found.stream().anyMatch(Order::hasJunk) ? "42804" : refusal);
                case 7 ->
                    new Case(
                            "DELETE FROM " + table + where,
                            count,
                            rows.stream().filter(row -> !found.contains(row)).toList(),
                            refusal);
                default ->
                    new Case(
                            "UPDATE " + table + " SET mark = " + step + where,
                            count,
                            rows.stream()
                                    .map(row -> found.contains(row) ? row.marked(step) : row)
                                    .toList(),
                            refusal);
            };
        }

        private static String sum(List<Order> rows) {
            return rows.stream()
                    .map(Order::total)
                    .filter(Objects::nonNull)
                    .reduce(BigDecimal::add)
                    .map(sum -> sum.stripTrailingZeros().toPlainString())
                    .orElse("null");
        }
    }
}
