package io.partita.planner.statements.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.SessionOptions;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements with many literals, tables or attributes, and with functions that take long. */
final class LargeStatementsTest {
    private static final SessionOptions OPTIONS = SessionOptions.DEFAULT;

    private final Bench bench = new Bench();
    private final QueryEngine engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());

    @BeforeEach
    void fill() {
        run("CREATE TABLE abc (k NUMBER PARTITION KEY)");
        run("INSERT INTO abc (k, n) VALUES (1, 1), (2, -2), (3, NULL), (4, 'x')");
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private List<@Nullable AttributeValue> run(String text) {
        return run(text, Execution.of(OPTIONS));
    }

    /** The first column. */
    private List<@Nullable AttributeValue> run(String text, Execution execution) {
        List<@Nullable AttributeValue> column = new ArrayList<>();
        if (engine.prepare(text, OPTIONS).execute(List.of(), execution) instanceof Outcome.Rows rows) {
            try (RowCursor cursor = rows.cursor()) {
                while (cursor.next()) {
                    column.add(cursor.value(0));
                }
            }
        }
        return column;
    }

    private static String each(int count, String separator, IntFunction<String> text) {
        return IntStream.rangeClosed(1, count).mapToObj(text).collect(Collectors.joining(separator));
    }

    @ParameterizedTest
    @ValueSource(ints = {33, 70})
    void manyTablesAreJoined(int tables) {
        String joins = each(tables - 1, " ", i -> "JOIN abc t" + i + " ON t" + i + ".k = t" + (i - 1) + ".k");
        assertThat(run("SELECT SUM(t32.k) FROM abc t0 " + joins)).containsExactly(AttributeValue.of(10));
    }

    @Test
    void aWriteTakesMoreLiteralsThanAConditionOfTheStore() {
        assertThat(run("DELETE FROM abc WHERE n IN (" + each(60_000, ",", String::valueOf) + ") RETURNING k"))
                .containsExactly(AttributeValue.of(1));
        assertThat(bench.store().requests(WriteRequest.Delete.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.toString().length()).isLessThan(4_096));
    }

    @Test
    void theCandidatesOfInAreReadOnceForAllRows() {
        AtomicInteger reads = new AtomicInteger();
        List<@Nullable AttributeValue> values = new AbstractList<>() {
            @Override
            public AttributeValue get(int slot) {
                reads.incrementAndGet();
                return AttributeValue.of(slot);
            }

            @Override
            public int size() {
                return 1_000;
            }
        };
        Scalar in = new Scalar.Call(
                ScalarFunctions.IN,
                IntStream.range(0, 1_000)
                        .<Scalar>mapToObj(slot -> new Scalar.Argument(slot, false))
                        .toList());
        Arguments arguments = new Arguments(values);
        for (int row = 0; row < 1_000; row++) {
            assertThat(in.isTrue(Row.EMPTY, arguments)).isFalse();
        }
        assertThat(reads).hasValueLessThan(3_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n IN (1",
                "n IN (NULL, 1",
                "n NOT IN ('x', 1.0",
                "absent IN (1",
                "n IN (k",
                "n IN (-k, 0 + 1",
                "(k, n) IN ((1, 1), (3, 3), (4, 4)",
                "(k, n) NOT IN ((2, NULL), (4, 'x')"
            })
    void longListsAnswerAsShortOnes(String beginning) {
        String others = each(40, "", i -> beginning.startsWith("(") ? ", (10" + i + ", 7)" : ", 10" + i);
        assertThat(run("SELECT " + beginning + others + ") FROM abc ORDER BY k"))
                .hasSize(4)
                .isEqualTo(run("SELECT " + beginning + ") FROM abc ORDER BY k"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM abc",
                "SELECT * FROM abc WHERE k = 5",
                "SELECT * FROM abc a JOIN (VALUES (5)) b(x) ON a.k = b.x",
                "DELETE FROM abc WHERE k = 5 RETURNING ALL OLD *"
            })
    void aStarThatLeavesAttributesOutWarns(String text) {
        run("INSERT INTO abc VALUE {'k': 5, " + each(2_500, ",", i -> "'c" + i + "': 1") + "}");
        Execution execution = Execution.of(OPTIONS);
        run(text, execution);
        assertThat(execution.warnings()).map(Warning::sqlState).containsOnlyOnce(Warning.HIDDEN_ATTRIBUTE);
    }

    /** The deadline passes at its hundredth check, which only a function that checks while it works can reach. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "REPEAT('a', 4000) LIKE '%' || REPEAT('a', 2000) || 'b%'",
                "REPEAT('a', 4000) ILIKE '%' || REPEAT('A', 2000) || 'b%'",
                "REGEXP_LIKE(REPEAT('a', 4000), '[ab]{900}c')",
                "REGEXP_REPLACE(REPEAT('a', 2000), 'a*b|a', '', 'g') = 'x'",
                "LTRIM(REPEAT('a', 4000), REPEAT('b', 9000) || 'a') = 'x'"
            })
    void aTimeOutStopsALongFunction(String predicate) {
        for (String text : List.of("SELECT " + predicate, "SELECT k FROM abc WHERE " + predicate)) {
            AtomicInteger checks = new AtomicInteger();
            Execution execution = new Execution(OPTIONS, 0, 0, () -> checks.incrementAndGet() >= 100);
            assertThatThrownBy(() -> run(text, execution), "%s", text)
                    .isInstanceOfSatisfying(
                            QueryException.class, e -> assertThat(e.code()).isEqualTo(QueryErrorCode.TIMED_OUT));
        }
    }

    @Test
    void longTextsAreSearchedAndTranslated() {
        assertThat(run("SELECT POSITION(REPEAT('a', 100000) || 'b' IN REPEAT('a', 1000000) || 'b')"))
                .containsExactly(AttributeValue.of(900_001));
        assertThat(run("SELECT TRANSLATE(REPEAT('a', 1000000) || 'c', REPEAT('b', 100000) || 'a', '')"))
                .containsExactly(AttributeValue.of("c"));
    }
}
