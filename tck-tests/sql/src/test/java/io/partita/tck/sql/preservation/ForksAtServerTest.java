package io.partita.tck.sql.preservation;

import static io.partita.tck.sql.preservation.Installation.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.draft.Publication.Replacement;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.cache.Cache;
import io.partita.engine.cache.CacheListener;
import io.partita.engine.cache.CacheOptions;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.planner.catalog.constraint.TableRules;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forks through the protocol, for a user who owns some tables and may only read the others. */
@Tag("ci")
@Timeout(300)
class ForksAtServerTest {
    private static final KeySchema KEY = new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null);
    private static final PrimaryKey ONE = PrimaryKey.of(AttributeValue.of(1));

    private static Installation server;
    private static StoreLease admin;
    private static StoreLease owner;
    private static ItemStore store;

    private final String draft = ForkName.draftOf(UUID.randomUUID());
    private int forks;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new Installation(
                "",
                directory,
                Map.of(
                        "owner",
                        String.join(
                                ",",
                                statement("Allow", "ListTables", "*"),
                                statement("Allow", "DescribeTable ListTagsOfResource GetItem", "wages"),
                                statement(
                                        "Allow",
                                        "Describe* List* GetResourcePolicy GetItem Scan PutItem UpdateItem DeleteItem CreateTable UpdateTable DeleteTable TagResource",
                                        "own*"),
                                statement(
                                        "Allow",
                                        "DescribeTable ListTagsOfResource GetItem BatchGetItem ConditionCheckItem",
                                        "children"),
                                statement("Deny", "BatchGetItem", "own_denied"))));
        admin = lease("admin");
        owner = lease("owner");
        store = owner.items();
        try (Connection connection = server.connect("admin", "")) {
            Answers.run(
                    connection,
                    "CREATE TABLE wages (id INT PRIMARY KEY, code INT UNIQUE)",
                    "INSERT INTO wages VALUES (1, 1)");
        }
    }

    private static StoreLease lease(String user) throws SQLException {
        return SharedStores.OF_THIS_JVM.lease(
                ConnectionUrl.parse(server.url(user, ""), new Properties()).target());
    }

    @AfterAll
    static void stop() {
        admin.close();
        owner.close();
        server.close();
    }

    @BeforeEach
    void begin() {
        step(store, new DraftRequest(Step.BEGIN, draft));
    }

    @AfterEach
    void end() {
        step(store, new DraftRequest(Step.END, draft));
    }

    private static void step(ItemStore through, DraftRequest request) {
        while (!through.draft(request).isDone()) {
            // The engine does a part of the work in each call.
        }
    }

    private String name(String table) {
        step(store, new DraftRequest(Step.RENEW, draft));
        return new ForkName(table, draft, ++forks).text();
    }

    private String fork(ItemStore through, String table) {
        String fork = name(table);
        step(through, new DraftRequest(Step.FORK, draft, table, fork));
        return fork;
    }

    private TransactWriteRequest commit(Replacement... tables) {
        return new TransactWriteRequest(List.of(), RequestToken.unique(UUID.randomUUID()))
                .publishing(new Publication(draft, List.of(tables)));
    }

    private static WriteRequest put(String table, int id) {
        return new WriteRequest.Put(table, Item.of(Map.of("id", AttributeValue.of(id))), WriteOptions.DEFAULT);
    }

    private static int rows(ItemStore through, String table) {
        return through.scan(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT))
                .count();
    }

    private void assertRefused(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageNotContaining(draft)
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.code())
                                .as(failure.getMessage())
                                .isEqualTo(code));
    }

    @Test
    void publishesTheLongestNameUnderAPrefixWithoutWrites() {
        ItemStore own = PrefixedStore.of(store, "own");
        String table = "x".repeat(252);
        own.createTable(TableDefinition.of(table, KEY));
        String fork = fork(own, table);
        own.write(put(fork, 1));
        own.writeEach(List.of(put(fork, 2), put(fork, 3))).forEach(WriteOutcome::response);
        own.batchWrite(new BatchWriteRequest(List.of(put(fork, 4))));
        own.commit(new TransactWriteRequest(List.of(put(fork, 5)), null));
        assertThat(own.batchGet(new BatchGetRequest(fork, List.of(ONE), Projection.ALL, true))
                        .items())
                .hasSize(1);
        assertThat(own.count(fork, null, true).orElseGet(() -> rows(own, fork))).isEqualTo(5);
        assertThat(own.listTables()).noneMatch(ForkName::isFork);
        assertThat(rows(own, table)).isZero();

        TransactWriteRequest commit = commit(new Replacement(table, 0, fork, table));
        own.commit(commit);
        own.commit(commit);
        assertThat(own.settle(commit.token())).isTrue();
        assertThat(rows(own, table)).isEqualTo(5);
    }

    @Test
    void aPublicationComesWithTheLastPartOfItsWritesAndInvalidatesACache() {
        store.createTable(TableDefinition.of("own_cached", KEY));
        store.createTable(TableDefinition.of("own_beside", KEY));
        try (Cache cache = Cache.open(store, CacheOptions.DEFAULT, CacheListener.NONE)) {
            String fork = fork(cache.store(), "own_cached");
            assertThat(rows(cache.store(), "own_cached") + rows(cache.store(), fork))
                    .isZero();
            store.write(put(fork, 1));
            assertThat(rows(cache.store(), fork)).isOne();
            cache.store()
                    .commit(commit(new Replacement("own_cached", 0, fork, "own_cached"))
                            .withWrites(IntStream.range(0, 150)
                                    .mapToObj(id -> put("own_beside", id))
                                    .toList()));
            assertThat(rows(cache.store(), "own_cached")).isOne();
            assertThat(rows(store, "own_beside")).isEqualTo(150);
        }
    }

    @Test
    void aSettledPublicationNeverHappens() {
        String fork =
                store.createTable(TableDefinition.of(name("own_settled"), KEY)).name();
        TransactWriteRequest commit = commit(new Replacement(null, 0, fork, "own_settled"));
        assertThat(store.settle(commit.token())).isFalse();
        assertThatThrownBy(() -> store.commit(commit)).isInstanceOf(StoreException.class);
        assertThat(store.listTables()).doesNotContain("own_settled");
    }

    @Test
    void aDraftReachesNoTableOfOthers() {
        TableDescription wages = store.describeTable("wages");
        String guards = GuardOwners.guardsOf(wages.definition(), wages.created());
        String own = store.createTable(TableDefinition.of(name("own_new"), KEY)).name();
        for (String table : List.of("wages", guards)) {
            assertRefused(ErrorCode.ACCESS_DENIED, () -> fork(store, table));
            assertRefused(ErrorCode.ACCESS_DENIED, () -> store.createTable(TableDefinition.of(name(table), KEY)));
            assertRefused(ErrorCode.ACCESS_DENIED, () -> store.commit(commit(new Replacement(table, 0, null, table))));
            String fork = fork(admin.items(), table);
            assertRefused(ErrorCode.ACCESS_DENIED, () -> rows(store, fork));
            assertRefused(ErrorCode.ACCESS_DENIED, () -> store.commit(commit(new Replacement(table, 0, fork, table))));
        }
        for (String name : List.of("other", "partita_views", "partita_next_wages")) {
            assertRefused(ErrorCode.ACCESS_DENIED, () -> store.commit(commit(new Replacement(null, 0, own, name))));
        }
        String stray = "partita_guards_wages_0123abcd";
        assertRefused(ErrorCode.VALIDATION, () -> store.commit(commit(new Replacement(null, 0, own, stray))));
        String unnamed = store.createTable(TableDefinition.of(name(stray), KEY)).name();
        assertRefused(ErrorCode.ACCESS_DENIED, () -> store.commit(commit(new Replacement(null, 0, unnamed, stray))));

        TableDescription mine = store.describeTable(own);
        TableSchema claim = TableRules.of(wages.definition().schema())
                .withGuards(new TableRules.GuardTable(guards, mine.created().toEpochMilli()))
                .in(wages.definition().schema());
        assertRefused(
                ErrorCode.VALIDATION,
                () -> store.updateTable(new TableUpdate.Alter(
                        own, own, claim, null, mine.schemaStatus().version())));
    }

    @Test
    void aForkKeepsTheDenialsOfItsTableAndItsName() {
        store.createTable(TableDefinition.of("own_denied", KEY));
        String fork = fork(store, "own_denied");
        assertRefused(
                ErrorCode.ACCESS_DENIED,
                () -> store.batchGet(new BatchGetRequest(fork, List.of(ONE), Projection.ALL, true)));
        assertRefused(
                ErrorCode.VALIDATION,
                () -> store.updateTable(new TableUpdate.Alter(
                        fork,
                        "own_escaped",
                        TableSchema.EMPTY,
                        null,
                        store.describeTable(fork).schemaStatus().version())));
        assertRefused(
                ErrorCode.ACCESS_DENIED, () -> store.commit(commit(new Replacement("own_denied", 0, fork, "wages"))));
        String arn = server.sdk()
                .describeTable(table -> table.tableName(fork))
                .table()
                .tableArn();
        assertThatThrownBy(() -> server.sdk()
                        .untagResource(table -> table.resourceArn(arn).tagKeys("any")))
                .hasMessageContaining("commit its transaction first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "driver", "port"})
    void aMigrationNeedsOnlyTheRightsOnItsTables(String way) throws Exception {
        try (Connection connection = way.equals("port")
                ? server.connectToPort("owner", 0, "")
                : server.connect("owner", "dialect=postgresql&execution=" + way)) {
            String script = """
    CREATE TABLE own_a (id INT PRIMARY KEY, code INT UNIQUE, n INT)
    INSERT INTO own_a VALUES (1, 1, 1), (2, 2, 2)
    BEGIN
    ALTER TABLE own_a ALTER id TYPE TEXT
    CREATE TABLE own_b (id INT PRIMARY KEY, code INT REFERENCES own_a (code) ON DELETE CASCADE, n INT)
    INSERT INTO own_b VALUES (1, 1, 5), (2, 2, 6)
    COMMIT
    BEGIN
    CREATE UNIQUE INDEX ON own_b (n)
    SAVEPOINT s
    TRUNCATE own_b
    ROLLBACK TO s
    ALTER TABLE own_a RENAME TO own_c
    DELETE FROM own_c WHERE id = '1'
    COMMIT
    BEGIN
    CREATE TABLE own_d AS SELECT n FROM own_b
    DROP TABLE own_b, own_c
    COMMIT""";
            script.replace("own_", "own_" + way)
                    .lines()
                    .forEach(line -> assertThat(Answers.attempt(connection, line))
                            .as(line)
                            .doesNotStartWith("!"));
            assertThat(Answers.run(connection, "SELECT n FROM own_" + way + "d"))
                    .isEqualTo("6");
            Answers.run(connection, "BEGIN");
            assertThat(Answers.attempt(connection, "ALTER TABLE wages ADD n INT"))
                    .contains("needs the permissions");
        }
    }

    @Test
    void aDraftDeletesParentsWithoutOwningTheirChildren() throws Exception {
        try (Connection other = server.connect("admin", "");
                Connection connection = server.connect("owner", "")) {
            Answers.run(
                    other,
                    "CREATE TABLE own_parents (id INT PRIMARY KEY)",
                    "CREATE TABLE children (id INT PRIMARY KEY, parent INT REFERENCES own_parents)",
                    "INSERT INTO own_parents VALUES (1), (2)",
                    "INSERT INTO children VALUES (1, 1), (2, 2)",
                    "DELETE FROM children WHERE id = 2");
            Answers.run(
                    connection,
                    "BEGIN",
                    "ALTER TABLE own_parents ADD a INT",
                    "DELETE FROM own_parents WHERE id = 2",
                    "ALTER TABLE own_parents ADD b INT DEFAULT 1");
            assertThat(Answers.attempt(connection, "DELETE FROM own_parents WHERE id = 1"))
                    .startsWith("!23503");
            assertThat(Answers.run(connection, "COMMIT", "SELECT id FROM own_parents"))
                    .isEqualTo("1");
            assertThat(Answers.attempt(other, "INSERT INTO children VALUES (2, 2)"))
                    .startsWith("!23503");
        }
    }
}
