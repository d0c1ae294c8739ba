package io.partita.planner.writes.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to locks as time passes. The test moves the clock and runs the timer. */
final class LeasesTest {
    private static final PrimaryKey ROW = PrimaryKey.of(AttributeValue.of(1));

    private final Bench bench = new Bench();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Queue<Runnable> started = new ArrayDeque<>();
    private final RowLocks living =
            new RowLocks(bench.store(), bench.clock(), (delay, task) -> (delay.isZero() ? started : timers).add(task));
    private final RowLocks dead = new RowLocks(bench.store(), bench.clock(), (delay, task) -> {});

    @AfterEach
    void close() {
        bench.close();
    }

    private boolean take(LockOwner owner, PrimaryKey row, boolean exclusively) {
        return owner.acquire(
                "jobs",
                row,
                exclusively,
                new Contention(duration -> {}, Execution.of(SessionOptions.DEFAULT), Duration.ZERO));
    }

    private void commit(LockOwner owner) {
        bench.store().commit(new TransactWriteRequest(owner.endInCommit(), null));
        owner.committed();
    }

    private long items() {
        return bench.store()
                .count(SystemTable.ROW_LOCKS.tableName(), null, true)
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOwnerWhoseLockWasTakenOverCannotCommit(boolean exclusively) {
        LockOwner first = dead.owner("first");
        LockOwner second = living.owner("second");
        assertThat(take(first, ROW, exclusively)).isTrue();
        assertThat(take(second, ROW, true)).isFalse();

        bench.advance(RowLocks.LEASE);
        assertThat(take(second, ROW, true)).isTrue();
        commit(second);

        assertThatThrownBy(() -> take(first, ROW, true)).hasMessageContaining("has expired");
        assertThatThrownBy(() -> commit(first)).hasMessageContaining("ConditionalCheckFailed");
        assertThat(items()).isZero();
    }

    @Test
    void aUserWhoMayNotLockIsWarnedAndStillChecked() {
        try (QueryEngine engine = new QueryEngine(bench.store(), bench.clock(), bench.workers())) {
            Execution execution = Execution.of(SessionOptions.DEFAULT);
            Function<String, PreparedQuery> sql = text -> engine.prepare(text, SessionOptions.DEFAULT);
            sql.apply("CREATE TABLE jobs (id INT PRIMARY KEY, n INT)").execute(List.of(), execution);
            sql.apply("INSERT INTO jobs VALUES (1, 0)").execute(List.of(), execution);
            bench.store().before(request -> {
                if (request instanceof LockRequest
                        || (request instanceof WriteRequest write
                                && write.table().equals(SystemTable.ROW_LOCKS.tableName()))) {
                    throw new StoreException(ErrorCode.ACCESS_DENIED, "not authorized");
                }
            });
            Transaction transaction = engine.begin(Isolation.READ_COMMITTED);
            String query = "SELECT n FROM jobs WHERE id = 1 FOR UPDATE";
            assertThatThrownBy(() -> sql.apply(query + " NOWAIT").execute(List.of(), execution, transaction))
                    .hasMessage("not authorized");

            sql.apply(query).execute(List.of(), execution, transaction);
            sql.apply("UPDATE jobs SET n = 1 WHERE id = 1").execute(List.of(), execution);

            assertThat(execution.warnings())
                    .hasSize(2)
                    .allSatisfy(warning -> assertThat(warning.toString()).contains("01P14", "not authorized"));
            assertThatThrownBy(() -> engine.send(transaction.end("token"), SessionOptions.DEFAULT))
                    .hasMessageContaining("was changed by another");
        }
    }

    @Test
    void anExpiredLockThatNoRivalWantedStillCommits() {
        LockOwner owner = dead.owner("slow");
        assertThat(take(owner, ROW, true)).isTrue();
        bench.advance(Duration.ofHours(1));
        commit(owner);
        assertThat(items()).isZero();
    }

    @Test
    void aLivingOwnerKeepsItsLockAndTheTimerStopsWithIt() {
        LockOwner owner = living.owner("living");
        assertThat(take(owner, ROW, true)).isTrue();
        for (int i = 0; i < 5; i++) {
            bench.advance(RowLocks.LEASE.minusSeconds(1));
            runRound();
            assertThat(take(dead.owner("rival"), ROW, false)).isFalse();
        }
        owner.close();
        runRound();
        assertThat(timers).isEmpty();
        assertThat(items()).isZero();
    }

    @Test
    void theItemsOfADeadClientAreSwept() {
        assertThat(take(dead.owner("dead"), ROW, true)).isTrue();
        bench.advance(RowLocks.LEASE);
        LockOwner owner = living.owner("living");
        assertThat(take(owner, PrimaryKey.of(AttributeValue.of(2)), true)).isTrue();
        runRound();
        assertThat(items()).isOne();
        commit(owner);
    }

    @Test
    void aSharedLockBecomesExclusiveWhenTheOtherHolderHasEnded() {
        LockOwner first = living.owner("first");
        LockOwner second = living.owner("second");
        assertThat(take(first, ROW, false)).isTrue();
        assertThat(take(second, ROW, false)).isTrue();
        assertThat(take(first, ROW, true)).isFalse();
        commit(second);
        assertThat(take(first, ROW, true)).isTrue();
        assertThat(take(living.owner("third"), ROW, false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void keptLocksAndItemsExcludeEachOther(boolean isKeptExclusive, boolean isItemExclusive) {
        boolean areShared = !isKeptExclusive && !isItemExclusive;
        try (TransactionLocks first = transaction()) {
            assertThat(keep(first, ROW, isKeptExclusive)).isTrue();
            assertThat(items()).isZero();
            assertThat(take(living.owner("driver"), ROW, isItemExclusive)).isEqualTo(areShared);
        }
        LockOwner driver = living.owner("driver");
        assertThat(take(driver, ROW, isItemExclusive)).isTrue();
        try (TransactionLocks second = transaction()) {
            assertThat(keep(second, ROW, isKeptExclusive)).isEqualTo(areShared);
            commit(driver);
            assertThat(keep(second, ROW, isKeptExclusive)).isTrue();
            second.checkBeforeCommit();
        }
    }

    @Test
    void theHolderOfAKeptLockEndsACycleThroughItems() {
        PrimaryKey other = PrimaryKey.of(AttributeValue.of(2));
        LockOwner driver = living.owner("driver");
        try (TransactionLocks holder = transaction()) {
            assertThat(keep(holder, ROW, true) && take(driver, other, true)).isTrue();
            driver.checkDeadlock(LockItem.id("jobs", ROW));
            assertThatThrownBy(() -> keep(holder, other, true)).hasMessageContaining("wait for each other");
            assertThat(take(driver, ROW, true)).isTrue();
        }
    }

    private TransactionLocks transaction() {
        return new TransactionLocks(living, () -> UUID.randomUUID().toString(), duration -> {}, Lock::toString);
    }

    private static boolean keep(TransactionLocks owner, PrimaryKey row, boolean exclusively) {
        return owner.lockRecorded(
                new Lock("jobs", row, exclusively ? LockMode.FOR_UPDATE : LockMode.FOR_SHARE),
                new Contention(duration -> {}, Execution.of(SessionOptions.DEFAULT), Duration.ZERO));
    }

    @Test
    void aRenewalThatHangsDelaysNoOther() {
        Runnable hanging = () -> {};
        living.watch(hanging);
        timers.remove().run();
        started.clear();
        assertThat(take(living.owner("living"), ROW, true)).isTrue();
        for (int i = 0; i < 3; i++) {
            bench.advance(RowLocks.LEASE.minusSeconds(1));
            runRound();
            assertThat(take(dead.owner("rival"), ROW, false)).isFalse();
        }
    }

    private void runRound() {
        timers.remove().run();
        while (!started.isEmpty()) {
            started.remove().run();
        }
    }
}
