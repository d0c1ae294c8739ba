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
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kept locks in the queues of one replica, while its terms change. */
class KeptLocksTest {
    private static final Lock KEPT = new Lock("t", PrimaryKey.of(AttributeValue.of(1)), LockMode.FOR_UPDATE, "t/1");
    private static final Lock OF_WRITE = new Lock("t", KEPT.key(), LockMode.FOR_NO_KEY_UPDATE);

    private long now;
    private long term = 1;

    private final LockQueues queues = new LockQueues(() -> now, () -> new Tenure(7, term, null));

    private LockAnswer answer(String owner, Step step, Lock... locks) {
        return queues.answer(LockRequest.decode(new LockRequest(step, owner, List.of(locks), List.of()).encode()));
    }

    private Obstacle ask(String owner, Step step) {
        return answer(owner, step, KEPT).obstacle();
    }

    private void passGrace() {
        queues.followTenure();
        now += LockRequest.GRACE.toNanos();
    }

    @BeforeEach
    void holdAndWait() {
        passGrace();
        assertThat(ask("holder", Step.TRY)).isEqualTo(Obstacle.NONE);
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.TAKEN);
    }

    @Test
    void aHolderReclaimsItsLockBeforeARivalGetsIt() {
        assertThat(answer("holder", Step.RENEW).held()).isOne();
        assertThat(answer("rival", Step.RENEW).held()).isZero();
        term++;
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.RECOVERING);
        assertThat(ask("driver", Step.FIND)).isEqualTo(Obstacle.RECOVERING);
        assertThat(answer("holder", Step.RENEW).held()).isZero();
        assertThat(answer("writer", Step.TRY, OF_WRITE).held()).isOne();
        assertThat(ask("holder", Step.RECLAIM)).isEqualTo(Obstacle.NONE);
        assertThat(ask("rival", Step.RECLAIM)).isEqualTo(Obstacle.TAKEN);
        answer("writer", Step.END);
        passGrace();
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.TAKEN);
        assertThat(ask("driver", Step.FIND)).isEqualTo(Obstacle.TAKEN);
        answer("holder", Step.END);
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.NONE);
    }

    @Test
    void aLateHolderHasLostItsLockEvenIfThatIsFreeAgain() {
        term++;
        passGrace();
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.NONE);
        answer("rival", Step.END);
        assertThat(ask("holder", Step.RECLAIM)).isEqualTo(Obstacle.TAKEN);
        assertThat(ask("driver", Step.FIND)).isEqualTo(Obstacle.NONE);
    }

    @Test
    void aLeaderThatReturnsHasForgottenTheLocksOfTables() {
        for (LockMode mode : List.of(LockMode.ROW_EXCLUSIVE, LockMode.SHARE, LockMode.ACCESS_EXCLUSIVE)) {
            Lock table = new Lock("u", null, mode);
            assertThat(answer("migration", Step.TRY, table).held()).isOne();
            assertThat(answer("migration", Step.CHECK, table).held()).isOne();
            term += 2;
            assertThat(answer("migration", Step.CHECK, table).held()).isZero();
        }
    }

    @Test
    void theLockOfAWholeTableKeepsTheLeaderButAnAnnouncementDoesNot() {
        answer("holder", Step.END);
        answer("rival", Step.END);
        assertThat(answer("writer", Step.TRY, new Lock("u", null, LockMode.ROW_EXCLUSIVE))
                        .held())
                .isOne();
        assertThat(queues.hasHolderOlderThan(Duration.ZERO)).isFalse();

        assertThat(answer("migration", Step.TRY, new Lock("v", null, LockMode.EXCLUSIVE))
                        .held())
                .isOne();
        assertThat(queues.hasHolderOlderThan(Duration.ZERO)).isTrue();
    }

    @Test
    void aDrainPutsOffOnlyTransactionsWithoutRows() {
        Lock other = new Lock("t", PrimaryKey.of(AttributeValue.of(2)), LockMode.FOR_NO_KEY_UPDATE);
        queues.drainFor(Duration.ofSeconds(1));
        assertThat(answer("newcomer", Step.TRY, other).obstacle()).isEqualTo(Obstacle.RECOVERING);
        assertThat(answer("holder", Step.TRY, other).held()).isOne();
        answer("holder", Step.END);
        assertThat(ask("rival", Step.POLL)).isEqualTo(Obstacle.NONE);
        assertThat(queues.hasHolderOlderThan(Duration.ZERO)).isTrue();
        answer("rival", Step.END);
        assertThat(queues.hasHolderOlderThan(Duration.ZERO)).isFalse();
        now += Duration.ofSeconds(1).toNanos();
        assertThat(answer("newcomer", Step.TRY, other).held()).isOne();
    }

    @Test
    void aFormerLeaderDecidesNothing() {
        term = 0;
        passGrace();
        assertThat(ask("holder", Step.RECLAIM)).isEqualTo(Obstacle.RECOVERING);
        assertThat(ask("rival", Step.TRY)).isEqualTo(Obstacle.RECOVERING);
        Lock table = new Lock("u", null, LockMode.EXCLUSIVE);
        assertThat(answer("migration", Step.TRY, table).obstacle()).isEqualTo(Obstacle.RECOVERING);
    }
}
