package io.partita.planner.statements.execute;

import static io.partita.planner.catalog.testing.Bench.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every access path leaves out expired rows on request. The clock of the session is ahead, so the store does not delete them. */
class HiddenExpiredRowsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SELECT s FROM items WHERE p = 'a' AND s = 1                      | 1     |
        SELECT s FROM items WHERE p = 'a' AND s IN (1, 2)                | 1 2   | 2
        SELECT s FROM items WHERE p = 'a'                                | 1 2 3 | 2 3
        SELECT s FROM items WHERE p = 'a' LIMIT 1                        | 1     | 2
        SELECT s FROM items.by_g WHERE g = 'g'                           | 1 2 3 | 2 3
        SELECT s FROM items.keys_g WHERE g = 'g'                         | 1 2 3 | 2 3
        SELECT COUNT(*) FROM items                                       | 3     | 2
        SELECT COUNT(*) FROM items WHERE p = 'a'                         | 3     | 2
        """)
    void aQueryLeavesThemOut(String query, String all, String unexpired) {
        Instant expiry = Instant.now().plus(Duration.ofDays(1));
        try (Bench bench = Bench.withTable();
                QueryEngine engine = new QueryEngine(bench.store(), () -> expiry.plusSeconds(1), bench.workers())) {
            bench.store().updateTable(new TableUpdate.SwitchTimeToLive("items", "until", true));
            bench.put(
                    item("p", "a", "s", 1, "g", "g", "until", expiry.getEpochSecond()),
                    item("p", "a", "s", 2, "g", "g", "until", expiry.getEpochSecond() + 60),
                    item("p", "a", "s", 3, "g", "g"));

            assertThat(numbers(engine, query, SessionOptions.DEFAULT)).isEqualTo(all);
            assertThat(numbers(engine, query, SessionOptions.DEFAULT.withHidesExpired(true)))
                    .isEqualTo(unexpired == null ? "" : unexpired);
        }
    }

    private static String numbers(QueryEngine engine, String query, SessionOptions options) {
        List<String> numbers = new ArrayList<>();
        try (RowCursor rows =
                ((Outcome.Rows) engine.prepare(query, options).execute(List.of(), Execution.of(options))).cursor()) {
            while (rows.next()) {
                numbers.add(((AttributeValue.NumberValue) rows.value(0)).value().toPlainString());
            }
        }
        return String.join(" ", numbers);
    }
}
