package io.partita.planner.statements.writing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Statements of many rows, and many executions of one statement. */
final class ManyWritesTest {
    private static final SessionOptions OPTIONS = Bench.ROW_BY_ROW;

    private Bench bench;
    private QueryEngine engine;

    @BeforeEach
    void open() {
        bench = new Bench();
        engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());
        count("CREATE TABLE orders (customer STRING PARTITION KEY, day NUMBER SORT KEY, total NUMBER)");
    }

    @AfterEach
    void close() {
        engine.close();
        bench.close();
    }

    private long count(String text) {
        return count(text, Execution.of(OPTIONS));
    }

    private long count(String text, Execution execution) {
        Outcome outcome = engine.prepare(text, OPTIONS).execute(List.of(), execution);
        return outcome instanceof Outcome.Count count ? count.items() : 0;
    }

    private QueryException refused(String text, Execution execution) {
        return catchThrowableOfType(QueryException.class, () -> count(text, execution));
    }

    private long stored() {
        return bench.store().describeTable("orders").size().items();
    }

    private static String insertOf(int rows) {
        return IntStream.range(0, rows)
                .mapToObj(i -> "('c', " + i + ", 1)")
                .collect(Collectors.joining(", ", "INSERT INTO orders (customer, day, total) VALUES ", ""));
    }

    /** Has a step taken when the store gets its n-th write from now on. */
    private void atWrite(int number, Runnable step) {
        AtomicInteger writes = new AtomicInteger();
        bench.store().before(request -> {
            if (request instanceof WriteRequest && writes.incrementAndGet() == number) {
                step.run();
            }
        });
    }

    @Test
    void aStatementOfManyRowsWritesAllOfThem() {
        Execution execution = Execution.of(OPTIONS);
        assertThat(count(insertOf(1_200), execution)).isEqualTo(1_200);
        assertThat(stored()).isEqualTo(1_200);
        assertThat(execution.tally().requests()).isEqualTo(1_200);
        assertThat(execution.tally().consumed().writeUnits()).isEqualTo(1_200);
    }

    @Test
    void rowsThatFailAreListedAndTheOthersOfTheirChunkAreWritten() {
        count("INSERT INTO orders (customer, day) VALUES ('c', 3), ('c', 501), ('c', 510), ('c', 1100)");
        QueryException failure = refused(insertOf(1_200), Execution.of(OPTIONS));
        assertThat(failure.code()).isEqualTo(QueryErrorCode.DUPLICATE_KEY);
        assertThat(failure)
                .hasMessageEndingWith("customer = 'c', day = 3 (row 4 of 1200; 499 rows were written,"
                        + " and rows from 501 on were not tried)");
        assertThat(stored()).isEqualTo(4 + 499);
        count("DELETE FROM orders WHERE customer = 'c' AND day = 3");
        count("UPSERT INTO orders (customer, day) VALUES ('c', 1000)");
        QueryException next = refused(
                insertOf(1_200).replaceAll("\\('c', ([0-9]|[0-9][0-9]|[1-4][0-9][0-9]), 1\\), ", ""),
                Execution.of(OPTIONS));
        assertThat(next).hasMessageContaining("(rows 2, 11 of 700; 498 rows were written, and rows from 501 on");
    }

    @Test
    void aRowThatCannotBeAnItemFailsBeforeAnythingIsWritten() {
        QueryException failure = catchThrowableOfType(
                QueryException.class,
                () -> engine.prepare("INSERT INTO orders (customer, day) VALUES ('c', 1), ('c', ?)", OPTIONS)
                        .execute(List.of(AttributeValue.of("text")), Execution.of(OPTIONS)));
        assertThat(failure.code()).isEqualTo(QueryErrorCode.INVALID_TEXT);
        assertThat(failure).hasMessageEndingWith("(row 2 of 2; nothing was written)");
        assertThat(stored()).isZero();
    }

    @Test
    void aCancelledStatementStopsBehindItsChunkAndSaysHowFarItCame() {
        Execution execution = Execution.of(OPTIONS);
        atWrite(600, execution::cancel);
        QueryException failure = refused(insertOf(1_700), execution);
        assertThat(failure.code()).isEqualTo(QueryErrorCode.CANCELLED);
        assertThat(failure).hasMessageContaining("1000 rows were written");
        assertThat(stored()).isEqualTo(1_000);
    }

    @Test
    void aStoreThatFailsInTheMidstFailsTheStatement() {
        atWrite(520, () -> {
            throw new StoreException(ErrorCode.STORAGE_FULL, "no space");
        });
        QueryException failure = refused(insertOf(1_200), Execution.of(OPTIONS));
        assertThat(failure.code()).isEqualTo(QueryErrorCode.STORE);
        assertThat(failure).hasMessageContaining("no space (row 520 of 1200; 999 rows were written");
        assertThat(failure).hasCauseInstanceOf(StoreException.class);
    }

    private List<BatchResult> batch(String text, Execution execution, List<List<@Nullable AttributeValue>> parameters) {
        PreparedQuery query = engine.prepare(text, OPTIONS);
        return query.executeEach(parameters, execution);
    }

    private static List<List<@Nullable AttributeValue>> days(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> List.<@Nullable AttributeValue>of(AttributeValue.of(i)))
                .toList();
    }

    @Test
    void aBatchOfOneRowStatementsCountsEach() {
        String insert = "INSERT INTO orders (customer, day) VALUES ('c', ?)";
        assertThat(batch(insert, Execution.of(OPTIONS), days(1_100)))
                .hasSize(1_100)
                .containsOnly(new BatchResult.Done(1));
        String delete = "DELETE FROM orders WHERE customer = 'c' AND day = ? AND day < 1000";
        List<BatchResult> deleted = batch(delete, Execution.of(OPTIONS), days(1_200));
        assertThat(deleted.subList(0, 1_000)).containsOnly(new BatchResult.Done(1));
        assertThat(deleted.subList(1_000, 1_200)).containsOnly(new BatchResult.Done(0));
        assertThat(stored()).isEqualTo(100);
    }

    @Test
    void aBatchOfStatementsOfSeveralRowsCountsEach() {
        String insert = "INSERT INTO orders (customer, day) VALUES ('a', ?), ('b', 1)";
        List<BatchResult> results = batch(insert, Execution.of(OPTIONS), days(2));
        assertThat(results.get(0)).isEqualTo(new BatchResult.Done(2));
        assertThat(results.get(1))
                .isInstanceOfSatisfying(
                        BatchResult.Failed.class,
                        failed -> assertThat(failed.failure()).hasMessageEndingWith("(row 2 of 2; 1 row was written)"));
    }

    @Test
    void aBatchThatIsCancelledFailsItsRest() {
        Execution execution = Execution.of(OPTIONS);
        atWrite(10, execution::cancel);
        List<BatchResult> results = batch("INSERT INTO orders (customer, day) VALUES ('c', ?)", execution, days(5_200));
        assertThat(results.subList(0, 2_500)).containsOnly(new BatchResult.Done(1));
        assertThat(results.subList(2_500, 5_200))
                .allSatisfy(result -> assertThat(
                                ((BatchResult.Failed) result).failure().code())
                        .isEqualTo(QueryErrorCode.CANCELLED));
        assertThat(stored()).isEqualTo(2_500);
    }

    /** Refuses the writes with these numbers, counted from now on, as a store does whose indexes lag. */
    private void holdBack(IntPredicate numbers) {
        AtomicInteger writes = new AtomicInteger();
        bench.store().before(request -> {
            if (request instanceof WriteRequest && numbers.test(writes.incrementAndGet())) {
                throw StoreException.indexBacklog(10, null);
            }
        });
    }

    @Test
    void statementsWaitForIndexesAndWriteEachItemOnce() {
        holdBack(number -> number % 3 != 0);
        assertThat(count(insertOf(600))).isEqualTo(600);
        assertThat(count("UPDATE orders SET total = total + 1 WHERE customer = 'c'"))
                .isEqualTo(600);
        assertThat(count("DELETE FROM orders WHERE customer = 'c' AND day = 7")).isEqualTo(1);
        assertThat(count("DELETE FROM orders WHERE total = 2")).isEqualTo(599);
        assertThat(bench.pauses()).isNotEmpty();
    }

    @Test
    void anIndexThatStandsStillEndsTheStatement() {
        holdBack(number -> number > 2);
        assertThat(refused(insertOf(5), Execution.of(OPTIONS)))
                .hasMessageContaining("global secondary indexes")
                .hasMessageContaining("2 rows were written");
    }

    @Test
    void aTimeOutEndsTheWaitAndKeepsTheCount() {
        holdBack(number -> number > 2);
        QueryException failure = refused(
                insertOf(5), new Execution(OPTIONS, 0, 0, () -> bench.pauses().size() >= 3));
        assertThat(failure.code()).isEqualTo(QueryErrorCode.TIMED_OUT);
        assertThat(failure).hasMessageContaining("2 rows were written");
    }

    @Test
    void aHeldBackWriteDoesNotFollowALaterOneOnItsItem() {
        count(insertOf(1));
        holdBack(number -> number == 1);
        List<BatchResult> results = engine.prepare(
                        "UPDATE orders SET total = ? WHERE customer = 'c' AND day = 0", OPTIONS)
                .executeEach(
                        List.of(List.of(AttributeValue.of(5)), List.of(AttributeValue.of(6))), Execution.of(OPTIONS));
        assertThat(results).hasExactlyElementsOfTypes(BatchResult.Failed.class, BatchResult.Done.class);
        assertThat(count("DELETE FROM orders WHERE total = 6")).isEqualTo(1);
    }
}
