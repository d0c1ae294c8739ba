package io.partita.tck.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Four times the literals, over four times the rows, take about four times the steps and the allocated bytes.
 * {@code -Dgrowth.literals=60000} is the large run.
 */
@Tag("ci")
class LinearWorkTest {
    private static final int LITERALS = Integer.getInteger("growth.literals", 2_000);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final ClassLoader COUNTING =
            new CountingLoader("io.partita.parser.", "io.partita.planner.", Session.class.getName());

    private record Work(long steps, long bytes) {}

    /** In a statement, @ stands for the list of the elements; in an element, # for its number. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT k FROM items WHERE k IN (@) | #",
                "SELECT k FROM items WHERE n IN (@) | #",
                "SELECT COUNT(*) FROM items WHERE n IN (@) AND n NOT IN (@) | #",
                "SELECT k FROM items WHERE n + 0 IN (@) | #",
                "SELECT k FROM items WHERE (n, m) IN (@) | (#, #)",
                "SELECT x FROM (VALUES @) v(x) | (#)",
                "UPSERT INTO items (k, n) VALUES @ | (#, #)",
                "DELETE FROM items WHERE n IN (@) | #"
            })
    void workGrowsWithTheLiterals(String statement, String element) throws Exception {
        // Loading classes would hide or feign growth. A list that is too long for a filter loads others.
        work(statement, element, 120);
        work(statement, element, LITERALS);

        Work small = work(statement, element, LITERALS / 4);
        Work large = work(statement, element, LITERALS);

        assertThat(large.steps()).as("steps").isBetween(2 * small.steps(), 5 * small.steps());
        assertThat(large.bytes()).as("bytes").isLessThan(6 * small.bytes());
    }

    @SuppressWarnings("unchecked")
    private static Work work(String statement, String element, int count) throws Exception {
        try (AutoCloseable opened = (AutoCloseable)
                COUNTING.loadClass(Session.class.getName()).getConstructor().newInstance()) {
            ToLongFunction<String> session = (ToLongFunction<String>) opened;
            assertThat(session.applyAsLong("CREATE TABLE items (k NUMBER PARTITION KEY)"))
                    .isZero();
            assertThat(session.applyAsLong("INSERT INTO items (k, n, m) VALUES " + list("(#0, #0, #0)", count / 10)))
                    .isEqualTo(count / 10);
            String text = statement.replace("@", list(element, count));
            long steps = CountingLoader.steps();
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            assertThat(session.applyAsLong(text)).isPositive();
            return new Work(CountingLoader.steps() - steps, THREADS.getCurrentThreadAllocatedBytes() - bytes);
        }
    }

    private static String list(String element, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> element.replace("#", String.valueOf(i)))
                .collect(Collectors.joining(","));
    }

    /** Executes statements with the counting copies of parser and planner, and returns their numbers of rows. */
    public static final class Session implements ToLongFunction<String>, AutoCloseable {
        private final ItemStore store = ServiceLoader.load(ItemStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.accepts(new StoreLocation.Memory()))
                .findFirst()
                .orElseThrow()
                .open(new StoreLocation.Memory());
        private final QueryEngine engine =
                new QueryEngine(store, InstantSource.system(), new Workers(Runnable::run, 1, pause -> {}));

        @Override
        public long applyAsLong(String text) {
            Outcome outcome = engine.prepare(text, SessionOptions.DEFAULT)
                    .execute(List.of(), Execution.of(SessionOptions.DEFAULT));
            long count = outcome instanceof Outcome.Count written ? written.items() : 0;
            if (outcome instanceof Outcome.Rows rows) {
                try (RowCursor cursor = rows.cursor()) {
                    while (cursor.next()) {
                        count++;
                    }
                }
            }
            return count;
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
