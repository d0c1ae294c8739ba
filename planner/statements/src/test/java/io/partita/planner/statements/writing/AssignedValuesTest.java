package io.partita.planner.statements.writing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which requests assign a value, what happens when others write in between, and what tables of older versions take. */
final class AssignedValuesTest {
    private static final SessionOptions OPTIONS = SessionOptions.DEFAULT;

    private Bench bench;
    private QueryEngine engine;

    @BeforeEach
    void open() {
        bench = new Bench();
        engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());
        count("CREATE TABLE pages (id STRING PARTITION KEY, visits INTEGER, title STRING)");
    }

    @AfterEach
    void close() {
        engine.close();
        bench.close();
    }

    private long count(String text, @Nullable AttributeValue... parameters) {
        Outcome outcome = engine.prepare(text, OPTIONS).execute(Arrays.asList(parameters), Execution.of(OPTIONS));
        return outcome instanceof Outcome.Count count ? count.items() : 0;
    }

    private void put(String table, Object... attributes) {
        bench.store().write(new WriteRequest.Put(table, Bench.item(attributes), WriteOptions.DEFAULT));
        bench.store().forget();
    }

    private Item only(String table) {
        return bench.store()
                .scan(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT))
                .items()
                .get(0);
    }

    @Test
    void aSumOfNumbersIsOneRequest() {
        put("pages", "id", "a", "visits", 1);

        assertThat(count("UPDATE pages SET visits = visits + 1 WHERE id = 'a'")).isEqualTo(1);
        assertThat(count("UPDATE pages SET visits = COALESCE(visits, 0) + 1 WHERE id = 'a'"))
                .isEqualTo(1);

        assertThat(bench.store().requests(WriteRequest.class)).hasSize(2);
        assertThat(only("pages").get("visits")).isEqualTo(AttributeValue.of(3));
    }

    @Test
    void constantsAskForNothingBeyondTheItem() {
        put("pages", "id", "a", "title", "old");

        count("UPDATE pages SET title = ? WHERE id = 'a'", AttributeValue.of("new"));

        WriteRequest request = bench.store().requests(WriteRequest.class).get(0);
        assertThat(request.options().returnItemOnFailure()).isFalse();
    }

    @Test
    void countsRightWhoeverElseCounts() throws Exception {
        bench.store()
                .write(new WriteRequest.Put(
                        "pages",
                        Item.of(Map.of("id", AttributeValue.of("a"), "visits", AttributeValue.nullValue())),
                        WriteOptions.DEFAULT));
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Future<Long>> updates = IntStream.range(0, 200)
                    .mapToObj(i -> threads.submit(
                            () -> count("UPDATE pages SET visits = COALESCE(visits, 0) + 1 WHERE id = 'a'")))
                    .toList();
            for (Future<Long> update : updates) {
                assertThat(update.get()).isEqualTo(1);
            }
        } finally {
            threads.shutdown();
        }

        assertThat(only("pages").get("visits")).isEqualTo(AttributeValue.of(200));
    }

    /** Columns as a table has them that was made when declarations were documentation. */
    private void createOld() {
        bench.store()
                .createTable(new TableDefinition(
                        "old",
                        new KeySchema(new KeyAttribute("id", AttributeType.N), null),
                        List.of(
                                new ColumnDefinition("id", AttributeType.N, "INTEGER"),
                                new ColumnDefinition("name", AttributeType.S, "VARCHAR(3)"),
                                new ColumnDefinition("price", AttributeType.N, "DECIMAL(4, 2)"),
                                new ColumnDefinition("day", AttributeType.S, "DATE")),
                        List.of(),
                        Map.of()));
    }

    @Test
    void anOldTableTakesWhatItTook() {
        createOld();

        count("INSERT INTO old (id, name, price, day) VALUES (1, 'Dorothea', 'on request', 'some day')");

        assertThat(only("old").attributes())
                .containsEntry("name", AttributeValue.of("Dorothea"))
                .containsEntry("price", AttributeValue.of("on request"))
                .containsEntry("day", AttributeValue.of("some day"));
    }

    @Test
    void anOldTableConvertsWhatItCan() {
        createOld();

        count("INSERT INTO old (id, name, price) VALUES ('1', 5, '123.456')");

        assertThat(only("old").attributes())
                .containsEntry("id", AttributeValue.of(1))
                .containsEntry("name", AttributeValue.of("5"))
                .containsEntry("price", AttributeValue.of(new BigDecimal("123.456")));
    }

    @Test
    void aColumnThatIsDeclaredAnewIsKept() {
        createOld();
        count("ALTER TABLE old DROP COLUMN name, ADD COLUMN name VARCHAR(3) NOT NULL");

        List<QueryErrorCode> refusals = new ArrayList<>();
        for (String name : List.of("'Dorothea'", "NULL")) {
            refusals.add(catchThrowableOfType(
                            QueryException.class, () -> count("INSERT INTO old (id, name) VALUES (1, " + name + ")"))
                    .code());
        }

        assertThat(refusals).containsExactly(QueryErrorCode.TOO_LONG_FOR_TYPE, QueryErrorCode.NULL_KEY);
    }
}
