package io.partita.engine.remote.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetryBudgetsTest {
    private static final RetryBudgets.Scope HOT = new RetryBudgets.Scope("hot", CallEffect.WRITE);
    private static final long SECOND = 1_000_000_000L;

    private long now;
    private final RetryBudgets budgets = new RetryBudgets(() -> now);

    @Test
    void throttlingSlowsOnlyTheWritesOfItsTableAndPasses() {
        for (int i = 0; i < 20; i++) {
            budgets.throttled(HOT, now);
        }
        assertThat(budgets.takeTurn(HOT)).isEqualTo(SECOND);
        assertThat(budgets.takeTurn(new RetryBudgets.Scope("hot", CallEffect.READ)))
                .isZero();
        assertThat(budgets.takeTurn(new RetryBudgets.Scope("cold", CallEffect.WRITE)))
                .isZero();
        now += 11 * SECOND;
        budgets.succeeded(HOT);
        assertThat(List.of(budgets.takeTurn(HOT), budgets.takeTurn(HOT))).containsOnly(0L);
    }

    @Test
    void thePaceReturnsSoonAfterAnOutage() {
        for (int i = 0; i < 30; i++) {
            budgets.throttled(HOT, now);
        }
        for (int i = 0; i < 10; i++) {
            budgets.succeeded(HOT);
        }
        assertThat(budgets.takeTurn(HOT)).isLessThanOrEqualTo(SECOND / 1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100, 2_000})
    void thePaceFindsTheCapacityOfATable(int perSecond) {
        int done = 0;
        int throttled = 0;
        while (now < 60 * SECOND) {
            long wait = budgets.takeTurn(HOT);
            if (wait == 0 && done < perSecond * now / SECOND) {
                done++;
                budgets.succeeded(HOT);
            } else if (wait == 0) {
                throttled++;
                budgets.throttled(HOT, now);
            }
            now += Math.max(wait, 10_000);
        }
        assertThat(done).isGreaterThan(50 * perSecond);
        assertThat(throttled).isLessThan(done / 5);
    }
}
