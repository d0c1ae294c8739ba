package io.partita.planner.statements.writing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.commit.Commit;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is sent for an item, whatever a transaction has done to it. */
final class MergedWriteTest {
    private static final Condition EXISTS = new Condition.Exists(Path.of("id"));
    private static final Condition ABSENT = new Condition.NotExists(Path.of("id"));
    private static final Condition BALANCE = Condition.equal(Path.of("balance"), AttributeValue.of(100));

    private final Bench bench = new Bench();
    private final QueryEngine engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());
    private SessionOptions options = SessionOptions.DEFAULT;
    private Transaction transaction;

    @BeforeEach
    void fill() {
        execute("CREATE TABLE accounts (id STRING PARTITION KEY, balance NUMBER)");
        execute("INSERT INTO accounts (id, balance, owner) VALUES ('a', 100, 'ada')");
        transaction = engine.begin(Isolation.READ_COMMITTED);
    }

    @AfterEach
    void close() {
        engine.close();
        bench.close();
    }

    /** By itself, as another client does. */
    private void execute(String text) {
        engine.prepare(text, SessionOptions.DEFAULT).execute(List.of(), Execution.of(SessionOptions.DEFAULT));
    }

    private void inTransaction(String... texts) {
        for (String text : texts) {
            Outcome outcome = engine.prepare(text, options).execute(List.of(), Execution.of(options), transaction);
            if (outcome instanceof Outcome.Rows rows) {
                rows.cursor().close();
            }
        }
    }

    private void commit() {
        Commit commit = transaction.end("token");
        if (commit != null) {
            engine.send(commit, SessionOptions.DEFAULT);
        }
    }

    /** The one write that the transaction comes down to; it succeeds. */
    private WriteRequest merged(String... texts) {
        inTransaction(texts);
        commit();
        List<WriteRequest> writes =
                bench.store().requests(TransactWriteRequest.class).get(0).writes();
        return writes.get(0);
    }

    @Test
    void whereNothingIsToBeWrittenTheItemsAreReadAgain() {
        transaction = engine.begin(Isolation.SERIALIZABLE);
        inTransaction("SELECT * FROM accounts WHERE id = 'a'", "SELECT balance FROM accounts WHERE id = 'b'");
        bench.store().forget();
        commit();
        assertThat(bench.store().requests())
                .singleElement()
                .isInstanceOfSatisfying(
                        TransactGetRequest.class,
                        request -> assertThat(request.reads()).hasSize(2));
    }

    @Test
    void anAttributeThatWasAddedToWhatWasReadIsAConflict() {
        transaction = engine.begin(Isolation.SERIALIZABLE);
        inTransaction("SELECT * FROM accounts WHERE id = 'a'");
        execute("UPDATE accounts SET note = 'new' WHERE id = 'a'");
        assertThat(catchThrowableOfType(QueryException.class, this::commit).code())
                .isEqualTo(QueryErrorCode.TRANSACTION_CONFLICT);
    }

    @Test
    void whatWasReplacedByItsLikeIsWrittenNevertheless() {
        inTransaction(
                "DELETE FROM accounts WHERE id = 'a' AND balance = 100",
                "INSERT INTO accounts (id, balance, owner) VALUES ('a', 100, 'ada')");
        execute("UPDATE accounts SET note = 'of another' WHERE id = 'a'");
        commit();
        assertThat(stored().attributes()).containsOnlyKeys("id", "balance", "owner");
    }

    @Test
    void aTableThatTheStoreNoLongerHasIsNamed() {
        inTransaction("UPDATE accounts SET balance = 1 WHERE id = 'a'", "INSERT INTO accounts (id) VALUES ('b')");
        bench.plainStore().deleteTable("accounts");
        QueryException failure = catchThrowableOfType(QueryException.class, this::commit);
        assertThat(failure.code()).isEqualTo(QueryErrorCode.UNKNOWN_TABLE);
        assertThat(failure).hasMessageContaining("\"accounts\"").hasMessageContaining("nothing was committed");
    }

    private static Condition all(Condition... conditions) {
        return new Condition.And(List.of(conditions));
    }

    private Item stored() {
        return bench.store()
                .get(new GetRequest("accounts", PrimaryKey.of(AttributeValue.of("a")), Projection.ALL, true))
                .item();
    }

    @Test
    void oneWriteKeepsItsExpressionAndItsCondition() {
        WriteRequest write = merged("UPDATE accounts SET balance = balance - 10 WHERE id = 'a' AND balance >= 10");
        assertThat(write)
                .isInstanceOfSatisfying(
                        WriteRequest.UpdateItem.class,
                        update -> assertThat(update.update().actions())
                                .containsExactly(new Update.SetTo(
                                        Path.of("balance"),
                                        new Update.Minus(
                                                new Update.At(Path.of("balance")),
                                                new Update.Constant(AttributeValue.of(10))))));
    }

    @Test
    void oneWriteLeavesOthersTheirChanges() {
        inTransaction("UPDATE accounts SET balance = balance - 10 WHERE id = 'a' AND balance >= 10");
        execute("UPDATE accounts SET balance = 50 WHERE id = 'a'");
        commit();
        assertThat(stored().get("balance")).isEqualTo(AttributeValue.of(40));
    }

    @Test
    void severalWritesSetWhatTheyComputedIfNothingHasChangedThatTheyReadOrWrite() {
        WriteRequest write = merged(
                "UPDATE accounts SET balance = balance - 10 WHERE id = 'a'",
                "UPDATE accounts SET balance = balance * 2, note = 'x' REMOVE owner WHERE id = 'a'");
        assertThat(write.options().condition())
                .isEqualTo(all(
                        EXISTS,
                        BALANCE,
                        new Condition.NotExists(Path.of("note")),
                        Condition.equal(Path.of("owner"), AttributeValue.of("ada"))));
        assertThat(write)
                .isInstanceOfSatisfying(
                        WriteRequest.UpdateItem.class,
                        update -> assertThat(update.update().actions())
                                .containsExactly(
                                        new Update.SetTo(
                                                Path.of("balance"), new Update.Constant(AttributeValue.of(180))),
                                        new Update.SetTo(Path.of("note"), new Update.Constant(AttributeValue.of("x"))),
                                        new Update.Remove(Path.of("owner"))));
    }

    @Test
    void othersMayChangeWhatTheTransactionNeitherReadNorWrote() {
        inTransaction(
                "UPDATE accounts SET balance = balance - 10 WHERE id = 'a'",
                "UPDATE accounts SET balance = balance - 10 WHERE id = 'a'");
        execute("UPDATE accounts SET owner = 'eve' WHERE id = 'a'");
        commit();
        assertThat(stored().attributes())
                .containsEntry("balance", AttributeValue.of(80))
                .containsEntry("owner", AttributeValue.of("eve"));
    }

    @Test
    void whatTheProgramWasShownIsChecked() {
        inTransaction(
                "UPDATE accounts SET balance = balance - 10 WHERE id = 'a'",
                "SELECT balance FROM accounts WHERE id = 'a'");
        execute("UPDATE accounts SET balance = 50 WHERE id = 'a'");
        QueryException failure = catchThrowableOfType(QueryException.class, this::commit);
        assertThat(failure.code()).isEqualTo(QueryErrorCode.TRANSACTION_CONFLICT);
        assertThat(failure)
                .hasMessageContaining("\"accounts\" (id = 'a')")
                .hasMessageContaining("statement 1 (UPDATE accounts SET balance = balance - 10 WHERE id = 'a')");
        assertThat(stored().get("balance")).isEqualTo(AttributeValue.of(50));
    }

    @Test
    void aValueThatIsReturnedIsChecked() {
        WriteRequest write =
                merged("UPDATE accounts SET balance = balance - 10 WHERE id = 'a' RETURNING MODIFIED NEW *");
        assertThat(write.options().condition()).isEqualTo(all(EXISTS, BALANCE));
    }

    @Test
    void aNewItemIsPutIfThereIsStillNone() {
        WriteRequest write = merged(
                "INSERT INTO accounts (id, balance) VALUES ('n', 1)", "UPDATE accounts SET balance = 2 WHERE id = 'n'");
        assertThat(write.options().condition()).isEqualTo(ABSENT);
        assertThat(write)
                .isInstanceOfSatisfying(
                        WriteRequest.Put.class,
                        put -> assertThat(put.item().get("balance")).isEqualTo(AttributeValue.of(2)));
    }

    @Test
    void anItemThatCameAndWentIsOnlyChecked() {
        WriteRequest write = merged(
                "INSERT INTO accounts (id, balance) VALUES ('n', 1)",
                "DELETE FROM accounts WHERE id = 'n'",
                "UPDATE accounts SET balance = 1 WHERE id = 'a'");
        assertThat(write).isInstanceOf(WriteRequest.Check.class);
        assertThat(write.options().condition()).isEqualTo(ABSENT);
    }

    @Test
    void anItemThatWentAndCameIsReplaced() {
        WriteRequest write =
                merged("DELETE FROM accounts WHERE id = 'a'", "INSERT INTO accounts (id, balance) VALUES ('a', 100)");
        assertThat(write).isInstanceOf(WriteRequest.Put.class);
        assertThat(write.options().condition()).isEqualTo(EXISTS);
        assertThat(stored().attributes()).containsOnlyKeys("id", "balance");
    }

    @Test
    void whatIsReplacedWhateverItIsNeedsNoCondition() {
        WriteRequest write = merged(
                "REPLACE INTO accounts (id, balance) VALUES ('a', 1)",
                "UPDATE accounts SET balance = balance + 1 WHERE id = 'a'");
        assertThat(write).isInstanceOfSatisfying(WriteRequest.Put.class, put -> {
            assertThat(put.options().condition()).isNull();
            assertThat(put.item().get("balance")).isEqualTo(AttributeValue.of(2));
        });
    }

    @Test
    void theEngineChecksAnyNumberOfAttributes() {
        String many = IntStream.range(0, 200).mapToObj(i -> "x" + i + " = 1").collect(Collectors.joining(", "));
        inTransaction("UPDATE accounts SET " + many + " WHERE id = 'a'");
        inTransaction("UPDATE accounts SET balance = 1 WHERE id = 'a'");
        commit();
        assertThat(stored().get("balance")).isEqualTo(AttributeValue.of(1));
        assertThat(stored().get("x199")).isEqualTo(AttributeValue.of(1));
    }

    @Test
    void itemsOfTooManyBytesAreRefusedAtTheStatement() {
        String large = "x".repeat(390_000);
        options = options.withTransactions(new TransactionOptions(
                true, TransactionOptions.AtomicStatements.ALWAYS, Duration.ZERO, Duration.ofHours(1)));
        for (int i = 0; i < 10; i++) {
            inTransaction("INSERT INTO accounts (id, text) VALUES ('l" + i + "', '" + large + "')");
        }
        QueryException refusal = catchThrowableOfType(
                QueryException.class,
                () -> inTransaction("INSERT INTO accounts (id, text) VALUES ('one too many', '" + large + "')"));
        assertThat(refusal.code()).isEqualTo(QueryErrorCode.TRANSACTION_TOO_LARGE);
        assertThat(refusal).hasMessageContaining("4290").hasMessageContaining("4194304");
        commit();
        assertThat(bench.store().describeTable("accounts").size().items()).isEqualTo(11);
    }
}
