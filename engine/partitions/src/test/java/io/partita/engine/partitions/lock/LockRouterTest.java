package io.partita.engine.partitions.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.engine.partitions.metadata.TokenHomes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three homes, and a clock that the test moves. Requests and answers travel as bytes. */
class LockRouterTest {
    private long now;
    private final Map<Integer, LockQueues> homes = new HashMap<>();
    private final LockRouter router = new LockRouter(
            new LockHomes(new TokenHomes(1, List.of(1, 2, 3), List.of()), null),
            (home, request) -> LockAnswer.decode(homes.computeIfAbsent(home, first -> new LockQueues(() -> now))
                    .answer(LockRequest.decode(request.encode()))
                    .encode()));

    private static Lock row(int id) {
        return row(id, LockMode.FOR_UPDATE);
    }

    private static Lock row(int id, LockMode mode) {
        return new Lock("t", PrimaryKey.of(AttributeValue.of(id)), mode);
    }

    private Obstacle ask(String owner, Step step, Lock... locks) {
        return router.answer(new LockRequest(step, owner, List.of(locks), List.of()))
                .obstacle();
    }

    @Test
    void waitersGetALockInTheirOrderAfterAnEndOrALease() {
        Stream.of("a", "c", "b").forEach(owner -> ask(owner, Step.POLL, row(1)));
        ask("a", Step.END);
        assertThat(ask("b", Step.INSIST, row(1))).isEqualTo(Obstacle.TAKEN);
        now += LockRequest.LEASE.toNanos() - 1;
        ask("c", Step.RENEW);
        now += LockRequest.LEASE.toNanos() / 2;
        assertThat(ask("b", Step.POLL, row(1))).isEqualTo(Obstacle.TAKEN);
        now += LockRequest.LEASE.toNanos() / 2;
        assertThat(ask("b", Step.POLL, row(1))).isEqualTo(Obstacle.NONE);
        assertThat(ask("c", Step.CHECK, row(1))).isEqualTo(Obstacle.TAKEN);
    }

    @Test
    void aSharerStaysBehindAWaiterUntilItInsists() {
        ask("a", Step.TRY, row(1, LockMode.FOR_SHARE));
        ask("b", Step.POLL, row(1));
        assertThat(ask("c", Step.POLL, row(1, LockMode.FOR_SHARE))).isEqualTo(Obstacle.TAKEN);
        assertThat(ask("c", Step.INSIST, row(1, LockMode.FOR_SHARE))).isEqualTo(Obstacle.NONE);
    }

    @Test
    void aCycleAcrossHomesHasOneVictimWhichIsNoBystander() {
        IntStream.range(0, 9).forEach(id -> ask("o" + id, Step.TRY, row(id)));
        assertThat(homes).hasSizeGreaterThan(1);
        ask("z", Step.POLL, row(0));
        IntStream.range(0, 9).forEach(id -> ask("o" + id, Step.POLL, row((id + 1) % 9)));
        assertThat(ask("z", Step.INSIST, row(0))).isEqualTo(Obstacle.TAKEN);
        assertThat(IntStream.range(0, 9)
                        .filter(id -> ask("o" + id, Step.INSIST, row((id + 1) % 9)) == Obstacle.DEADLOCK))
                .containsExactly(8);
    }

    @Test
    void anOwnerKeepsNothingAfterTheLockThatItLacks() {
        ask("a", Step.TRY, row(3));
        ask("b", Step.TRY, IntStream.range(0, 20).mapToObj(LockRouterTest::row).toArray(Lock[]::new));
        assertThat(IntStream.range(0, 20).filter(id -> ask("b", Step.CHECK, row(id)) == Obstacle.NONE))
                .containsExactly(0, 1, 2);
    }

    @Test
    void aTableLockMeetsTheWritersOfEveryHome() {
        ask("a", Step.TRY, new Lock("t", null, LockMode.SHARE));
        assertThat(IntStream.range(0, 20)
                        .mapToObj(id -> ask("w" + id, Step.TRY, new Lock("t", null, LockMode.ROW_EXCLUSIVE))))
                .containsOnly(Obstacle.TAKEN);
    }

    @Test
    void oneOwnerLeavesRoomForOthers() {
        String large = "x".repeat((int) (LockQueues.MOST_BYTES / 100));
        IntFunction<Lock> lock = id ->
                new Lock("t", new PrimaryKey(AttributeValue.of(1), AttributeValue.of(id + large)), LockMode.FOR_UPDATE);
        assertThat(IntStream.range(0, 50).filter(id -> ask("a", Step.TRY, lock.apply(id)) == Obstacle.FULL))
                .containsExactly(49);
        assertThat(ask("b", Step.TRY, lock.apply(50))).isEqualTo(Obstacle.NONE);
    }
}
