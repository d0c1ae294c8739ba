package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.LocalSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is said of a commit whose answer was lost, and how it is found out what became of it. */
final class UnknownOutcomeTest {
    private static final StoreTarget TARGET = new StoreTarget.NamedMemory("lost answers", false);

    private final LostAnswers store = new LostAnswers();
    private final QueryEngine engine = new QueryEngine(store);
    private final AtomicLong nanos = new AtomicLong();
    private final SessionTransactions connection =
            new SessionTransactions(new LocalSession(engine), engine, TARGET, nanos::get);
    private final SessionTransactions other =
            new SessionTransactions(new LocalSession(engine), engine, TARGET, nanos::get);

    @BeforeEach
    void begin() throws SQLException {
        execute(other, "CREATE TABLE accounts (id STRING PARTITION KEY, balance NUMBER)");
        execute(other, "INSERT INTO accounts (id, balance) VALUES ('a', 1)");
        connection.setAutoCommit(false);
        execute(connection, "UPDATE accounts SET balance = balance + 1 WHERE id = 'a' AND balance < 5");
        execute(connection, "INSERT INTO accounts (id, balance) VALUES ('b', 1)");
    }

    @AfterEach
    void close() {
        engine.close();
        store.close();
    }

    private long execute(SessionTransactions on, String text) throws SQLException {
        Outcome outcome = on.execute(
                engine.prepare(text, SessionOptions.DEFAULT), List.of(), Execution.of(SessionOptions.DEFAULT));
        return outcome instanceof Outcome.Count count ? count.items() : 0;
    }

    private String unknownCommit() {
        UnknownOutcomeException failure = catchThrowableOfType(UnknownOutcomeException.class, connection::commit);
        assertThat(failure.getSQLState()).isEqualTo("08007");
        assertThat((Throwable) failure).hasMessageContaining(failure.token());
        return failure.token();
    }

    /** Whether the balance is this, and the other item there or not. */
    private void assertStored(int balance, boolean isThere) throws SQLException {
        assertThat(execute(other, "UPDATE accounts SET seen = 1 WHERE id = 'a' AND balance = " + balance))
                .isEqualTo(1);
        assertThat(execute(other, "UPDATE accounts SET seen = 1 WHERE id = 'b'"))
                .isEqualTo(isThere ? 1 : 0);
    }

    @Test
    void oneLostAnswerIsAskedForAgain() throws SQLException {
        store.lose(0, 1);
        connection.commit();
        assertThat(store.received()).isEqualTo(2);
        assertStored(2, true);
    }

    @Test
    void anotherConnectionFindsOutThatItWasCommitted() throws SQLException {
        store.lose(0, 2);
        String token = unknownCommit();
        connection.rollback();
        assertThat(store.received()).isEqualTo(2);
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.COMMITTED);
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.COMMITTED);
        assertThat(store.received()).isEqualTo(3);
        assertStored(2, true);
    }

    @Test
    void askingCommitsWhatNeverArrived() throws SQLException {
        store.lose(2, 0);
        String token = unknownCommit();
        assertStored(1, false);
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.COMMITTED);
        assertStored(2, true);
    }

    @Test
    void whatWasToldAsNotCommittedIsNotSentAgain() throws SQLException {
        store.lose(2, 0);
        String token = unknownCommit();
        execute(other, "UPDATE accounts SET balance = 7 WHERE id = 'a'");
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.NOT_COMMITTED);
        execute(other, "UPDATE accounts SET balance = 3 WHERE id = 'a'");
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.NOT_COMMITTED);
        assertThat(store.received()).isEqualTo(1);
        assertStored(3, false);
    }

    @Test
    void closingWaitsForTheCommit() throws Exception {
        Thread closing = new Thread(connection::close);
        store.during(() -> {
            closing.start();
            while (closing.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
        });
        connection.commit();
        closing.join();
        assertStored(2, true);
    }

    @Test
    void aCommitAfterClosingFails() throws SQLException {
        connection.close();
        SqlStates.assertRefused("08003", connection::commit);
        assertStored(1, false);
    }

    @Test
    void anInterruptedThreadLearnsWhatBecameOfItsCommit() throws SQLException {
        store.during(Thread.currentThread()::interrupt);
        connection.commit();
        assertThat(Thread.interrupted()).isTrue();
        assertStored(2, true);
    }

    @Test
    void nothingIsSentWhenTheStoreMayHaveForgottenTheToken() {
        store.lose(0, 2);
        String token = unknownCommit();
        nanos.addAndGet(Duration.ofMinutes(10).toNanos());
        assertThat(other.resolve(token)).isEqualTo(TransactionOutcome.UNKNOWN);
        assertThat(store.received()).isEqualTo(2);
    }

    @Test
    void anotherStoreKnowsNothingOfIt() {
        store.lose(0, 2);
        String token = unknownCommit();
        SessionTransactions elsewhere = new SessionTransactions(
                new LocalSession(engine), engine, new StoreTarget.NamedMemory("elsewhere", false), nanos::get);
        assertThat(elsewhere.resolve(token)).isEqualTo(TransactionOutcome.UNKNOWN);
        assertThat(other.resolve("no token")).isEqualTo(TransactionOutcome.UNKNOWN);
        assertThat(store.received()).isEqualTo(2);
    }
}
