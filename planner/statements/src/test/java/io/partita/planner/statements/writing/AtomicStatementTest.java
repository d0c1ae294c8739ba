package io.partita.planner.statements.writing;

import static io.partita.planner.catalog.testing.Bench.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TransactionOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write of several rows with autocommit, when its commit meets other writers, limits and failures. */
final class AtomicStatementTest {
    private static final SessionOptions ATOMIC = options(TransactionOptions.AtomicStatements.ALWAYS);

    private static final String DOUBLE = "UPDATE items SET n = n * 2 WHERE p = 'a'";

    private final Bench bench = Bench.withTable();
    private QueryEngine engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());
    private Execution execution = Execution.of(ATOMIC);

    private static SessionOptions options(TransactionOptions.AtomicStatements atomic) {
        return SessionOptions.DEFAULT.withTransactions(
                new TransactionOptions(false, atomic, Duration.ofSeconds(1), Duration.ofHours(1)));
    }

    @BeforeEach
    void fill() {
        bench.put(item("p", "a", "s", 1, "n", 1), item("p", "a", "s", 2, "n", 2));
    }

    @AfterEach
    void close() {
        engine.close();
        bench.close();
    }

    private long count(String text) {
        return ((Outcome.Count) engine.prepare(text, execution.options()).execute(List.of(), execution)).items();
    }

    private AttributeValue n(int s) {
        PrimaryKey key = new PrimaryKey(AttributeValue.of("a"), AttributeValue.of(s));
        return bench.store()
                .get(new GetRequest("items", key, Projection.ALL, true))
                .item()
                .get("n");
    }

    /** Takes a step before each of the next commits. */
    private void beforeCommits(int commits, IntConsumer step) {
        AtomicInteger number = new AtomicInteger();
        bench.store().before(request -> {
            if (request instanceof TransactWriteRequest && number.incrementAndGet() <= commits) {
                step.accept(number.get());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {DOUBLE, "DELETE FROM items WHERE p = 'a'", "INSERT INTO items (p, s) VALUES ('b', 1), ('c', 1)"})
    void theUsualStatementIsOneCommitWithoutFurtherReads(String text) {
        assertThat(count(text)).isEqualTo(2);
        assertThat(bench.store().requests(TransactWriteRequest.class)).hasSize(1);
        assertThat(bench.store().requests())
                .noneMatch(request -> request instanceof WriteRequest || request instanceof BatchGetRequest);
    }

    @Test
    void aStatementThatLosesAConflictIsRepeated() {
        beforeCommits(3, number -> bench.put(item("p", "a", "s", 2, "n", 10 * number)));
        assertThat(count(DOUBLE)).isEqualTo(2);
        assertThat(List.of(n(1), n(2))).containsExactly(AttributeValue.of(2), AttributeValue.of(60));
        assertThat(execution.warnings()).isEmpty();
    }

    @Test
    void aRowThatOthersDeleteIsNotCounted() {
        beforeCommits(
                1,
                number -> bench.store()
                        .write(new WriteRequest.Delete(
                                "items",
                                new PrimaryKey(AttributeValue.of("a"), AttributeValue.of(2)),
                                WriteOptions.DEFAULT)));
        assertThat(count(DOUBLE)).isOne();
        assertThat(n(1)).isEqualTo(AttributeValue.of(2));
    }

    @Test
    void aStatementThatAlwaysLosesWritesNothing() {
        beforeCommits(Integer.MAX_VALUE, number -> bench.put(item("p", "a", "s", 2, "n", 10 * number)));

        assertThat(catchThrowableOfType(QueryException.class, () -> count(DOUBLE))
                        .code())
                .isEqualTo(QueryErrorCode.TRANSACTION_CONFLICT);
        assertThat(n(1)).isEqualTo(AttributeValue.of(1));
    }

    @Test
    void aMergeIsNotPlannedAgainAfterOneOfItsStepsIsWritten() {
        execution = Execution.of(options(TransactionOptions.AtomicStatements.FALSE));
        bench.store().before(request -> {
            if (request instanceof WriteRequest.Put) {
                throw StoreException.schemaChanged("items");
            }
        });

        assertThatThrownBy(
                        () -> count(
                                "MERGE INTO items USING (VALUES (1), (3)) AS g (k) ON p = 'a' AND s = k"
                                        + " WHEN MATCHED THEN UPDATE SET n = n * 2 WHEN NOT MATCHED THEN INSERT (p, s) VALUES ('a', k)"))
                .hasMessageContaining("while the statement was writing");
        assertThat(n(1)).isEqualTo(AttributeValue.of(2));
    }

    @Test
    void aUserWhoMayNotCommitWritesRowByRowOnlyWithTheHint() {
        beforeCommits(1, number -> {
            throw new StoreException(ErrorCode.ACCESS_DENIED, "no transactions");
        });
        String inParts = "UPDATE /*+ IN_PARTS */ items SET n = n * 2 WHERE p = 'a'";
        assertThatThrownBy(() -> count(DOUBLE))
                .hasMessageContaining("no transactions")
                .hasMessageEndingWith(inParts);
        assertThat(n(1)).isEqualTo(AttributeValue.of(1));
        assertThat(count(inParts)).isEqualTo(2);
        assertThat(bench.store().requests(TransactWriteRequest.class)).hasSize(1);
    }

    @Test
    void aCommitWithinTheProcessHasNoTokenAndIsNeverSentAgain() {
        beforeCommits(1, number -> {
            throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "the sync has failed");
        });
        assertThat(catchThrowableOfType(QueryException.class, () -> count(DOUBLE))
                        .code())
                .isEqualTo(QueryErrorCode.OUTCOME_UNKNOWN);
        assertThat(bench.store().requests(TransactWriteRequest.class))
                .singleElement()
                .extracting(TransactWriteRequest::token)
                .isNull();
    }

    @Test
    void anUnknownOutcomeIsAskedForOnceAndNeverRepeatedAsANewStatement() {
        ForwardingStore inAnotherProcess = new ForwardingStore(bench.store()) {
            @Override
            public Capabilities capabilities() {
                return super.capabilities().synchronous();
            }
        };
        engine.close();
        engine = new QueryEngine(inAnotherProcess, bench.clock(), bench.workers());
        IntConsumer lose = number -> {
            throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "no answer");
        };
        beforeCommits(1, lose);
        assertThat(count(DOUBLE)).isEqualTo(2);
        beforeCommits(2, lose);
        assertThat(catchThrowableOfType(QueryException.class, () -> count(DOUBLE))
                        .code())
                .isEqualTo(QueryErrorCode.OUTCOME_UNKNOWN);
        assertThat(n(1)).isEqualTo(AttributeValue.of(2));
    }

    @Test
    void rowsThatOutgrowACommitAreLeftToADraftOrWrittenInPartsOnRequestAndCountedWhenOneFails() {
        String insert = IntStream.range(0, 1_200)
                .mapToObj(i -> "('b', " + i + ")")
                .collect(Collectors.joining(", ", "INSERT INTO items (p, s) VALUES ", ", ('a', 1)"));
        execution = Execution.of(ATOMIC.withMaxIntermediateBytes(100_000));
        assertThatThrownBy(() -> count(insert)).hasMessageContainingAll("too large", "maxIntermediateBytes");
        assertThat(bench.store().count("items", null, true)).hasValue(2);

        assertThatThrownBy(() -> count(insert.replace("INSERT", "INSERT /*+ IN_PARTS */")))
                .hasMessageEndingWith("(row 1201 of 1201; 1200 rows were written)");

        assertThat(bench.store().count("items", null, true)).hasValue(1_202);
    }

    @Test
    void smallWritesOfTooManyLargeItemsAreLeftToADraft() {
        for (int i = 0; i < 170; i++) {
            bench.put(item("p", "large", "s", i, "text", "x".repeat(400_000)));
        }
        QueryException refusal =
                catchThrowableOfType(QueryException.class, () -> count("DELETE FROM items WHERE p = 'large'"));
        assertThat(refusal.code()).isEqualTo(QueryErrorCode.TRANSACTION_TOO_LARGE);
        assertThat(refusal).hasMessageContaining("67108864");
        assertThat(bench.store().count("items", null, true)).hasValue(172);
    }

    @Test
    void aSingleWriteWaitsForATransactionThatIsBeingCommitted() {
        AtomicInteger refusals = new AtomicInteger(5);
        bench.store().before(request -> {
            if (request instanceof WriteRequest && refusals.getAndDecrement() > 0) {
                throw StoreException.conflict();
            }
        });
        assertThat(count("UPDATE items SET n = n + 1 WHERE p = 'a' AND s = 1")).isOne();
        assertThat(bench.pauses()).hasSize(5);
    }
}
