package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clients that share no catalog alter and write one table. */
@Tag("ci")
final class SchemaRecordTest extends DoctoredDatabase {

    private static final String CREATE = "CREATE TABLE memo (id INTEGER PRIMARY KEY, n INTEGER)";
    private static final String ADD_SIZE = "ALTER TABLE memo ADD COLUMN size INTEGER NOT NULL DEFAULT 4";
    private static final String ARN = "\"ResourceArn\":\"arn:aws:dynamodb:us-east-1:000000000000:table/memo\"";

    enum Product {
        SERVER,
        /** One before Amazon. */
        CACHE_NODE,
        AMAZON,
        WITHOUT_TAGS
    }

    private Connection client(Product product) throws SQLException {
        Answer unknown = Answer.error(400, "UnknownOperationException");
        endpoint.doctor(request -> switch (product) {
            case SERVER -> endpoint.forward(request);
            case CACHE_NODE -> asCacheNode(request);
            case AMAZON -> endpoint.forward(request).asAmazon();
            case WITHOUT_TAGS -> {
                Answer plain = (request.operation().contains("Tag") ? unknown : endpoint.forward(request)).asAmazon();
                yield new Answer(
                        plain.status(),
                        plain.headers().replace("Server: Server", "Server: Jetty"),
                        plain.body(),
                        false);
            }
        });
        return connect(product == Product.SERVER || product == Product.CACHE_NODE ? "//" : "dynamodb://");
    }

    /** A writer whom the queues refuse holds up no change, so only the version of the schema protects its rows. */
    private Answer withoutLocks(Request request) {
        return denying(each -> each.is("LockItems")).apply(request);
    }

    private Answer asCacheNode(Request request) {
        if (request.is("DescribeExtensions")) {
            return Answer.json("{\"Tags\":[{\"Key\":\"FeatureLevel\",\"Value\":\"0\"}]}");
        }
        return request.operation().endsWith("Schema")
                ? Answer.error(400, "UnknownOperationException")
                : endpoint.forward(request);
    }

    private Function<Request, Answer> denying(Predicate<Request> isDenied) {
        return request ->
                isDenied.test(request) ? Answer.error(400, "AccessDeniedException") : endpoint.forward(request);
    }

    private static List<String> columns(Connection connection) throws SQLException {
        return run(connection, "DESCRIBE memo").stream()
                .map(row -> row.substring(0, row.indexOf('|')))
                .toList();
    }

    /** The columns of the store, which the tags of the imitation show. */
    private List<String> columnsInTags() {
        return endpoint.store().describeTable("memo").definition().columns().stream()
                .map(ColumnDefinition::name)
                .toList();
    }

    private static String warning(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            SQLWarning warning = statement.getWarnings();
            return warning == null ? "" : warning.getSQLState() + " " + warning.getMessage();
        }
    }

    private Answer send(String operation, String members) {
        return endpoint.forward(new Request(
                (operation.endsWith("Schema") ? "Partita_20261101." : "DynamoDB_20120810.") + operation,
                "{" + members + "}"));
    }

    private void tag(Map<String, String> tags) {
        String list = tags.entrySet().stream()
                .map(tag -> "{\"Key\":\"" + tag.getKey() + "\",\"Value\":\"" + tag.getValue() + "\"}")
                .collect(Collectors.joining(","));
        assertThat(send("TagResource", ARN + ",\"Tags\":[" + list + "]").status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void concurrentChangesAllStay(Product product) throws SQLException {
        run(client(product), CREATE);
        List<CompletableFuture<?>> clients = new ArrayList<>();
        for (String prefix : List.of("a", "b", "c")) {
            Connection connection = client(product);
            Runnable work = () -> {
                for (int i = 0; i < 5; i++) {
                    String sql = "ALTER TABLE memo ADD COLUMN " + prefix + i + " INTEGER";
                    assertThatCode(() -> run(connection, sql)).doesNotThrowAnyException();
                }
            };
            clients.add(CompletableFuture.runAsync(work, task -> new Thread(task).start()));
        }
        clients.forEach(CompletableFuture::join);
        assertThat(columns(client(product))).hasSize(17);
        assertThat(columnsInTags()).hasSize(product == Product.WITHOUT_TAGS ? 0 : 17);
    }

    @ParameterizedTest
    @EnumSource
    void aChangeIsCheckedAgainstTheLatestSchema(Product product) throws SQLException {
        Connection first = client(product);
        Connection second = client(product);
        run(first, CREATE);
        run(first, "INSERT INTO memo (id) VALUES (1)");
        run(second, "ALTER TABLE memo ADD COLUMN x DATE, ADD COLUMN y DATE");
        assertThatThrownBy(() -> run(first, "ALTER TABLE memo ADD COLUMN x INTEGER"))
                .hasMessageContaining("twice");
        run(second, "ALTER TABLE memo ADD COLUMN z DATE");
        run(first, "ALTER TABLE memo DROP COLUMN z, DROP COLUMN y");
        assertThat(columns(client(product))).containsExactly("id", "n", "x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO memo (id) VALUES (2)",
                "INSERT INTO memo (id) VALUES (2), (3)",
                "INSERT INTO memo (id) SELECT id + 1 FROM memo WHERE id = 1",
                "REPLACE INTO memo (id) VALUES (1)"
            })
    void anInsertOfAnOlderPlanGetsTheNewDefault(String insert) throws SQLException {
        Connection writer = client(Product.SERVER);
        run(writer, CREATE);
        run(writer, "INSERT INTO memo (id) VALUES (1)");
        run(client(Product.SERVER), ADD_SIZE);
        run(writer, insert);
        assertThat(run(writer, "SELECT size FROM memo")).containsOnly("4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE memo SET n = 100 WHERE id = 1",
                "UPDATE memo SET n = 100",
                "INSERT INTO memo (id, n) VALUES (1, 1) ON CONFLICT DO UPDATE SET n = 100"
            })
    void anUpdateOfAnOlderPlanKeepsToTheNewType(String update) throws SQLException {
        Connection writer = client(Product.SERVER);
        run(writer, CREATE + " WITH (scan = 'allow')");
        run(writer, "INSERT INTO memo (id, n) VALUES (1, 1), (2, 1)");
        run(client(Product.SERVER), "ALTER TABLE memo ALTER COLUMN n TYPE DECIMAL(2, 0)");
        assertThat(state(() -> run(writer, update))).isEqualTo("22003");
        assertThat(run(writer, "SELECT n FROM memo")).containsOnly("1");
    }

    @Test
    void aBatchOfAnOlderPlanIsPlannedAgainInItsOrder() throws SQLException {
        Connection writer = client(Product.SERVER);
        run(writer, CREATE);
        try (PreparedStatement replace = writer.prepareStatement("REPLACE INTO memo (id, n) VALUES (?, ?)")) {
            for (int i = 0; i < 1_200; i++) {
                replace.setInt(1, i % 2);
                replace.setInt(2, i);
                replace.addBatch();
            }
            Connection other = client(Product.SERVER);
            AtomicInteger pages = new AtomicInteger();
            endpoint.doctor(request -> {
                if (request.is("WriteItems") && pages.incrementAndGet() == 2) {
                    assertThatCode(() -> run(other, ADD_SIZE)).doesNotThrowAnyException();
                }
                return withoutLocks(request);
            });
            assertThat(replace.executeBatch()).hasSize(1_200).containsOnly(1);
        }
        assertThat(run(writer, "SELECT n, size FROM memo")).containsExactlyInAnyOrder("1198|4", "1199|4");
    }

    @Test
    void aBatchOfSearchesIsPlannedAgainInItsOrder() throws SQLException {
        Connection writer = client(Product.SERVER);
        run(writer, CREATE + " WITH (scan = 'allow')");
        run(writer, "INSERT INTO memo (id, n) VALUES (1, 1)");
        run(client(Product.SERVER), ADD_SIZE);
        try (PreparedStatement update = writer.prepareStatement("UPDATE memo SET n = n + 1 WHERE n = ?")) {
            for (int n = 1; n <= 2; n++) {
                update.setInt(1, n);
                update.addBatch();
            }
            assertThat(update.executeBatch()).containsExactly(1, 1);
        }
    }

    @Test
    void aStatementThatHasWrittenRowsIsNotRepeated() throws SQLException {
        Connection other = client(Product.SERVER);
        run(other, CREATE);
        AtomicInteger pages = new AtomicInteger();
        endpoint.doctor(request -> {
            if (request.is("WriteItems") && pages.incrementAndGet() == 2) {
                assertThatCode(() -> run(other, "ALTER TABLE memo ADD COLUMN x DATE"))
                        .doesNotThrowAnyException();
            }
            return endpoint.forward(request);
        });
        String rows = IntStream.range(0, 600).mapToObj(i -> "(" + i + ")").collect(Collectors.joining(", "));
        try (Connection writer = DriverManager.getConnection(url("//") + "&atomicStatements=false")) {
            SQLException failure =
                    catchThrowableOfType(SQLException.class, () -> run(writer, "INSERT INTO memo (id) VALUES " + rows));
            assertThat(failure.getSQLState()).isEqualTo("55006");
            assertThat(failure.getMessage()).contains("500 rows were written");
        }
    }

    @Test
    void aWriteTakesOneRequestBesideItsLock() throws SQLException {
        Connection writer = client(Product.SERVER);
        run(writer, CREATE);
        run(writer, "INSERT INTO memo (id) VALUES (1)");
        List<String> sent = new CopyOnWriteArrayList<>();
        endpoint.doctor(request -> {
            sent.add(request.operation());
            return endpoint.forward(request);
        });
        run(writer, "REPLACE INTO memo (id) VALUES (2)");
        assertThat(sent).filteredOn(operation -> !operation.equals("LockItems")).containsExactly("PutItem");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 150})
    void aTransactionFailsAfterAChangeAndSucceedsWhenItIsRepeated(int rows) throws SQLException {
        Connection writer = client(Product.SERVER);
        Connection other = client(Product.SERVER);
        run(writer, CREATE);
        endpoint.doctor(this::withoutLocks);
        writer.setAutoCommit(false);
        String insert = IntStream.range(0, rows)
                .mapToObj(i -> "(" + i + ")")
                .collect(Collectors.joining(", ", "INSERT INTO memo (id) VALUES ", ""));
        run(writer, insert);
        run(writer, "UPDATE memo SET n = 1 WHERE id = 0");
        run(other, ADD_SIZE);
        assertThat(state(writer::commit)).isEqualTo("40001");
        run(writer, insert);
        writer.commit();
        assertThat(run(writer, "SELECT size FROM memo")).hasSize(rows).containsOnly("4");
    }

    @Test
    void aRowForADroppedTableDoesNotArriveInItsSuccessor() throws SQLException {
        Connection writer = client(Product.SERVER);
        Connection other = client(Product.SERVER);
        run(writer, CREATE);
        endpoint.doctor(this::withoutLocks);
        writer.setAutoCommit(false);
        run(writer, "INSERT INTO memo (id) VALUES (1)");
        run(other, "DROP TABLE memo");
        run(other, CREATE);
        assertThat(state(writer::commit)).isEqualTo("40001");

        writer.setAutoCommit(true);
        run(writer, "DELETE FROM memo WHERE id = 1");
        run(other, "DROP TABLE memo");
        run(other, "CREATE TABLE memo (id INTEGER PRIMARY KEY, body VARCHAR(9) NOT NULL)");
        assertThat(state(() -> run(writer, "INSERT INTO memo (id) VALUES (1)"))).isEqualTo("23502");
        assertThat(run(other, "SELECT id FROM memo")).isEmpty();

        run(other, "DROP TABLE memo");
        run(other, "CREATE TABLE memo (id VARCHAR(9) PRIMARY KEY)");
        assertThatThrownBy(() -> run(writer, "DELETE FROM memo WHERE id = 1")).hasMessageContaining("id is a string");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CACHE_NODE")
    void commentsAreKept(Product product) throws SQLException {
        Connection first = client(product);
        run(first, CREATE);
        run(first, "COMMENT ON TABLE memo IS 'Ann''s notes'");
        run(first, "COMMENT ON COLUMN memo.n IS 'a number'");
        run(first, "ALTER TABLE memo ALTER COLUMN n SET DEFAULT 1");
        DatabaseMetaData metadata = client(product).getMetaData();
        try (ResultSet table = metadata.getTables(null, null, "memo", null);
                ResultSet column = metadata.getColumns(null, null, "memo", "n")) {
            assertThat(table.next() && column.next()).isTrue();
            assertThat(table.getString("REMARKS")).isEqualTo("Ann's notes");
            assertThat(column.getString("REMARKS")).isEqualTo("a number");
        }
        run(first, "COMMENT ON COLUMN memo.n IS NULL");
        assertThat(rows(first.getMetaData().getColumns(null, null, "memo", "n")).get(0))
                .doesNotContain("a number");
        assertThat(state(() -> run(first, "COMMENT ON COLUMN memo.other IS 'x'")))
                .isEqualTo("42703");
    }

    @Test
    void aCacheNodeRefusesWhatItsTagsWouldLose() throws SQLException {
        Connection connection = client(Product.CACHE_NODE);
        run(connection, CREATE);

        assertThatThrownBy(() -> run(connection, "COMMENT ON TABLE memo IS 'x'"))
                .hasMessageContaining("connect to its upstream endpoint");
        run(connection, "ALTER TABLE memo ADD COLUMN x DATE");
        run(connection, "ALTER TABLE memo DROP COLUMN n");
        assertThat(columns(client(Product.SERVER))).containsExactly("id", "x");
    }

    @Test
    void theRecordCountsAndNotItsCopyInTheTags() throws SQLException {
        run(client(Product.AMAZON), CREATE);
        List<ColumnDefinition> wider = new ArrayList<>(
                endpoint.store().describeTable("memo").definition().columns());
        wider.add(new ColumnDefinition("tagged", AttributeType.N, "INTEGER (NULL)"));

        tag(ColumnTags.with(wider, Map.of()));
        run(client(Product.AMAZON), "ALTER TABLE memo ADD COLUMN declared INTEGER");

        assertThat(columns(client(Product.AMAZON)))
                .containsExactly("id", "n", "declared")
                .isEqualTo(columnsInTags());
    }

    @Test
    void aToolThatRemovesAllTagsLeavesTheSchema() throws SQLException {
        run(client(Product.SERVER), "CREATE TABLE memo (n INTEGER, id INTEGER PRIMARY KEY)");
        send("UntagResource", ARN + ",\"TagKeys\":[\"partita:columns:0\",\"partita.kind\"]");
        assertThat(columns(client(Product.SERVER))).containsExactly("n", "id");

        run(client(Product.AMAZON), ADD_SIZE);
        Connection connection = amazon(
                request -> request.is("ListTagsOfResource") ? Answer.json("{\"Tags\":[]}") : endpoint.forward(request));
        assertThat(columns(connection)).containsExactly("n", "id", "size");
    }

    /** The client loses its connection after each number of requests in turn. */
    @Test
    void theSchemaIsWholeAfterEveryRequestOfAChange() throws SQLException {
        run(client(Product.AMAZON), CREATE);
        List<String> before = List.of("id", "n");
        boolean isDone = false;
        for (int allowed = 0; !isDone; allowed++) {
            Connection connection = client(Product.AMAZON);
            AtomicInteger left = new AtomicInteger(allowed);
            String column = "c" + allowed;
            endpoint.doctor(request -> (left.getAndDecrement() > 0
                            ? endpoint.forward(request)
                            : Answer.error(400, "ExpiredTokenException"))
                    .asAmazon());
            isDone = catchThrowable(() -> run(connection, "ALTER TABLE memo ADD COLUMN " + column + " DATE")) == null;
            List<String> now = columns(client(Product.AMAZON));
            List<String> after =
                    Stream.concat(before.stream(), Stream.of(column)).toList();
            assertThat(now).isIn(isDone ? List.of(after) : List.of(before, after));
            before = now;
        }
    }

    @Test
    void aDamagedRecordGivesAWarningAndItsTableCanBeDropped() throws SQLException {
        Connection first = client(Product.AMAZON);
        run(first, CREATE);
        run(first, "CREATE TABLE other (id INTEGER PRIMARY KEY)");
        run(first, "UPDATE partita_schemas SET \"schema\" = CAST('nonsense' AS VARCHAR) WHERE name = 'memo'");

        Connection second = client(Product.AMAZON);
        assertThatThrownBy(() -> run(second, "INSERT INTO memo (id) VALUES (1)"))
                .hasMessageContaining("DELETE FROM partita_schemas");
        assertThat(warning(second, "SELECT n FROM memo WHERE id = 1")).startsWith("01P20");
        assertThat(warning(second, "SELECT id FROM other WHERE id = 1")).isEmpty();
        assertThat(rows(second.getMetaData().getColumns(null, null, "%", "id"))).anyMatch(row -> row.contains("other"));
        assertThat(state(() -> run(second, ADD_SIZE))).isEqualTo("XX001");
        run(second, "DROP TABLE memo");
        assertThat(run(second, "SELECT name FROM partita_schemas")).containsExactly("other");
    }

    @Test
    void damagedTagsGiveAWarningAndCanBeDeclaredAgain() throws SQLException {
        endpoint.store()
                .createTable(TableDefinition.of(
                        "memo", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null)));
        endpoint.doctor(
                request -> request.is("ListTagsOfResource") && columnsInTags().isEmpty()
                        ? Answer.json("{\"Tags\":[{\"Key\":\"partita:columns:0\",\"Value\":\"abc\"}]}")
                        : asCacheNode(request));
        Connection connection = connect("//");
        assertThat(warning(connection, "DESCRIBE memo")).startsWith("01P20").contains("damaged");
        run(connection, ADD_SIZE);
        assertThat(warning(connection, "DESCRIBE memo")).isEmpty();
    }

    @Test
    void aForbiddenRecordGivesAWarningAndIsNotOverwritten() throws SQLException {
        run(client(Product.AMAZON), CREATE);
        Connection narrow = amazon(denying(request -> request.body().contains(TableSchema.SYSTEM_TABLE)));
        assertThat(warning(narrow, "SELECT n FROM memo WHERE id = 1"))
                .startsWith("01P20")
                .contains("GetItem of partita_schemas");
        assertThat(state(() -> run(narrow, "INSERT INTO memo (id) VALUES (1)"))).isEqualTo("28000");
        assertThat(state(() -> run(narrow, ADD_SIZE))).isEqualTo("28000");
        run(narrow, "DROP TABLE memo");

        // The permissions for tags are enough for a table of this user.
        run(narrow, CREATE);
        run(narrow, ADD_SIZE);
        assertThat(warning(narrow, "DESCRIBE memo")).isEmpty();
        assertThat(columns(client(Product.AMAZON))).containsExactly("id", "n", "size");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aUserWhoSeesNeitherRecordNorTagsCannotBreakConstraints(boolean areTagsRemoved) throws SQLException {
        Connection owner = client(Product.AMAZON);
        run(
                owner,
                "CREATE TABLE users (team TEXT, id INT, n INT, mail TEXT UNIQUE CHECK (mail LIKE '%@%'), PRIMARY KEY (team, id, n))");
        run(owner, "INSERT INTO users VALUES ('a', 1, 1, 'a@x')");
        Connection narrow = amazon(request -> areTagsRemoved && request.is("ListTagsOfResource")
                ? Answer.json("{\"Tags\":[]}")
                : denying(each -> each.body().contains(TableSchema.SYSTEM_TABLE) || each.is("ListTagsOfResource"))
                        .apply(request));
        for (String write : List.of(
                "INSERT INTO users (team, id, n, mail) VALUES ('a', 2, 1, 'a@x')",
                "UPDATE users SET mail = 'none'",
                "DELETE FROM users")) {
            assertThatThrownBy(() -> run(narrow, write), write)
                    .hasFieldOrPropertyWithValue("SQLState", "28000")
                    .hasMessageContaining("GetItem of partita_schemas");
        }
        assertThat(run(narrow, "SELECT mail FROM users")).containsExactly("a@x");
    }

    @Test
    void aUserOfAServerWhoMayNotReadTheRecordIsWarned() throws SQLException {
        run(client(Product.SERVER), CREATE);
        endpoint.doctor(denying(request -> request.is("DescribeSchema")));
        Connection narrow = connect("//");
        assertThat(warning(narrow, "INSERT INTO memo (id) VALUES (1)"))
                .startsWith("01P20")
                .contains("ListTagsOfResource");
        assertThat(state(() -> run(narrow, ADD_SIZE))).isEqualTo("28000");
        run(narrow, "DROP TABLE memo");
    }

    @Test
    void aTableThatIsBeingCreatedIsWaitedFor() throws SQLException {
        run(client(Product.AMAZON), "CREATE TABLE memo (id INTEGER PRIMARY KEY, n INTEGER DEFAULT 4)");
        AtomicInteger looks = new AtomicInteger(3);
        Connection second = amazon(request -> {
            Answer answer = endpoint.forward(request);
            if (request.is("DescribeTable") && request.body().contains("memo") && looks.getAndDecrement() > 0) {
                return Answer.json(answer.body().replace("ACTIVE", "CREATING"));
            }
            return looks.get() >= 0 && request.body().contains("memo") && !request.is("CreateTable")
                    ? Answer.error(400, "ResourceNotFoundException")
                    : answer;
        });
        run(second, "CREATE TABLE IF NOT EXISTS memo (id INTEGER PRIMARY KEY, n INTEGER DEFAULT 4)");
        assertThat(run(second, "INSERT INTO memo (id) VALUES (1) RETURNING n")).containsExactly("4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\"version\":{\"N\":\"1\"},\"schema\":{\"S\":\"x\"}",
                "\"version\":{\"N\":\"1e99\"},\"schema\":{\"M\":{\"columns\":{\"L\":[]},\"options\":{\"M\":{}}}}",
                "\"version\":{\"N\":\"1\"},\"schema\":{\"M\":{\"columns\":{\"L\":[{\"M\":{}}]},\"options\":{\"M\":{}}}}",
                "\"version\":{\"N\":\"1\"},\"schema\":{\"M\":{\"columns\":{\"L\":[]},\"options\":{\"M\":{\"owner\":{\"S\":\"x\"}}}}}",
                "\"name\":{\"S\":\"a b\"}"
            })
    void aServerRefusesAMalformedChange(String item) throws SQLException {
        run(client(Product.SERVER), CREATE);
        Answer answer = send("AlterSchema", "\"TableName\":\"memo\",\"Item\":{" + item + "}");
        assertThat(answer.body()).contains("ValidationException").doesNotContain("another version");
    }

    @Test
    void aServerRefusesAMalformedVersionOfAWrite() throws SQLException {
        run(client(Product.SERVER), CREATE);
        Answer answer = send(
                "PutItem",
                "\"TableName\":\"memo\",\"Item\":{\"id\":{\"N\":\"1\"}},\"ExpressionAttributeNames\":{\"#partita.schemaVersion\":\"x\"}");
        assertThat(answer.body()).contains("ValidationException", "must be a version");
    }
}
