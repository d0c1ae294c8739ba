package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Amazon DynamoDB does and a Partita server does not: late and limited tags, and unprocessed items. */
final class AmazonLimitsTest extends DoctoredDatabase {
    private static final String CREATE = "CREATE TABLE things (k STRING PARTITION KEY, n INTEGER)";
    private static final String TAGS = "ListTagsOfResource";

    private List<String> declared(String table) {
        return endpoint.store().describeTable(table).definition().columns().stream()
                .map(ColumnDefinition::name)
                .toList();
    }

    @Test
    void aPolicyWithoutTagsKeepsTheDeclaredColumns() throws SQLException {
        Function<Request, Answer> policy =
                request -> request.is(TAGS) ? Answer.error(400, "AccessDeniedException") : endpoint.forward(request);
        Connection connection = amazon(policy);
        run(connection, CREATE);
        run(connection, "INSERT INTO things (k, n) VALUES ('a', 1)");
        run(connection, "CREATE GLOBAL INDEX by_g ON things (g STRING)");
        assertThat(run(connection, "SELECT n FROM things WHERE k = 'a'")).containsExactly("1");
        assertThat(rows(connection.getMetaData().getColumns(null, null, "%", "k")))
                .hasSize(1);
        run(connection, "ALTER TABLE things ADD COLUMN x STRING");
        assertThat(run(connection, "SHOW CREATE TABLE things").get(0)).contains("n INTEGER", "x STRING");
        // A server shows the record to those who may list tags, and renames a table without it.
        endpoint.doctor(request ->
                request.is("DescribeSchema") ? Answer.error(400, "AccessDeniedException") : policy.apply(request));
        run(connect("//"), "ALTER TABLE things RENAME TO others");
        assertThat(declared("others")).containsExactly("k", "n");
    }

    /** After each change, reads of tags show the old ones (o) and the new ones (n) in this order, then the new ones. */
    private Function<Request, Answer> lateTags(String order) {
        Queue<Character> next = new ConcurrentLinkedQueue<>();
        AtomicReference<Answer> old = new AtomicReference<>();
        return request -> {
            if (request.is("TagResource")) {
                old.set(endpoint.forward(new Request("DynamoDB_20120810." + TAGS, request.body())));
                next.clear();
                order.chars().forEach(each -> next.add((char) each));
            }
            return request.is(TAGS) && Objects.equals(next.poll(), 'o') ? old.get() : endpoint.forward(request);
        };
    }

    @ParameterizedTest
    @CsvSource({"ooooo, true", "onooooooo, false"})
    void aSecondAlterKeepsTheColumnOfTheFirst(String order, boolean byAnotherClient) throws SQLException {
        Connection first = amazon(lateTags(order));
        Connection second = byAnotherClient ? connect("dynamodb://") : first;
        run(first, CREATE);
        run(first, "ALTER TABLE things ADD COLUMN x STRING");
        run(second, "ALTER TABLE things ADD COLUMN y STRING");
        assertThat(declared("things")).containsExactly("k", "n", "x", "y");
    }

    @Test
    void listingAHundredTablesAsksForNoTags() throws SQLException {
        for (int i = 0; i < 100; i++) {
            endpoint.store()
                    .createTable(TableDefinition.of(
                            "table" + i, new KeySchema(new KeySchema.KeyAttribute("k", AttributeType.S), null)));
        }
        Set<String> operations = ConcurrentHashMap.newKeySet();
        Connection connection = amazon(request -> {
            operations.add(request.operation());
            return endpoint.forward(request);
        });
        assertThat(run(connection, "SHOW TABLES")).hasSize(100);
        assertThat(run(connection, "SHOW INDEXES")).isEmpty();
        assertThat(rows(connection.getMetaData().getTables(null, null, "%", null)))
                .hasSize(100);
        assertThat(operations).doesNotContain(TAGS);
    }

    @Test
    void throttledTagsAreAskedForAgain() throws SQLException {
        run(connect("//"), CREATE);
        AtomicInteger asked = new AtomicInteger();
        endpoint.doctor(request -> request.is(TAGS) && asked.incrementAndGet() < 4
                ? Answer.throttled()
                : endpoint.forward(request).asAmazon());
        try (Connection connection = DriverManager.getConnection(url("dynamodb://") + "&retries=0")) {
            assertThat(run(connection, "SHOW CREATE TABLE things").get(0)).contains("n INTEGER");
        }
    }

    @Test
    void truncatePausesLongerEachTimeThatItemsStayUnprocessed() throws SQLException {
        AtomicInteger refusals = new AtomicInteger(3);
        Connection connection = amazon(request -> request.is("BatchWriteItem") && refusals.getAndDecrement() > 0
                ? Answer.json(request.body().replace("RequestItems", "UnprocessedItems"))
                : endpoint.forward(request));
        run(connection, CREATE);
        run(connection, "INSERT INTO things (k) VALUES ('a'), ('b')");
        List<Long> pauses = new ArrayList<>();
        try (ItemStore store = endpoint.client(1);
                QueryEngine engine = new QueryEngine(
                        store,
                        InstantSource.system(),
                        new Workers(Runnable::run, 1, pause -> pauses.add(pause.toMillis())))) {
            Runnable truncate = () -> engine.prepare("TRUNCATE TABLE things", SessionOptions.DEFAULT)
                    .execute(List.of(), Execution.of(SessionOptions.DEFAULT));
            truncate.run();
            assertThat(pauses).containsExactly(20L, 40L, 80L);
            assertThat(run(connection, "SELECT k FROM things")).isEmpty();
            run(connection, "INSERT INTO things (k) VALUES ('a')");
            refusals.set(1_000);
            assertThatThrownBy(truncate::run).hasMessageContaining("raise the capacity");
        }
    }

    @Test
    void anUnknownOutcomeIsNotHiddenBehindAnEarlierFailure() throws SQLException {
        Connection connection = amazon(request ->
                request.body().contains("lost") ? Answer.error(500, "InternalServerError") : endpoint.forward(request));
        run(connection, CREATE);
        run(connection, "INSERT INTO things (k) VALUES ('a')");
        assertThat(state(() -> run(connection, "INSERT INTO things (k) VALUES ('a'), ('lost')")))
                .isEqualTo("08007");
    }
}
