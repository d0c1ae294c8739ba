package io.partita.engine.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.cluster.environment.NodeClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

final class BoundedClockTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;
    private Duration jumps = Duration.ZERO;
    private final BoundedClock clock =
            new BoundedClock(new NodeClock(() -> START.plus(elapsed).plus(jumps), () -> elapsed.toNanos()));

    /** How far the clock is ahead of the monotonic one, some seconds later. */
    private Duration leadAfter(int seconds) {
        long micros = clock.micros();
        for (int i = 0; i < seconds; i++) {
            elapsed = elapsed.plusSeconds(1);
            micros = clock.micros();
        }
        return Duration.between(START.plus(elapsed), Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }

    @Test
    void itFollowsADateThatDoesNotJump() {
        assertThat(leadAfter(100)).isZero();
    }

    @Test
    void aJumpForwardMovesItByTheBoundAndThenAtTwiceTheSpeed() {
        jumps = Duration.ofMinutes(10);
        assertThat(leadAfter(0)).isEqualTo(BoundedClock.BOUND);
        assertThat(leadAfter(30)).isEqualTo(BoundedClock.BOUND.plusSeconds(30));
        assertThat(leadAfter(1_000)).isEqualTo(jumps);
    }

    @Test
    void itReturnsWithADateThatIsSetRight() {
        jumps = Duration.ofDays(365);
        assertThat(leadAfter(5)).isLessThan(Duration.ofMinutes(1));
        jumps = Duration.ZERO;
        assertThat(leadAfter(1)).isZero();
    }
}
