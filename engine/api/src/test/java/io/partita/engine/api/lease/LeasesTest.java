package io.partita.engine.api.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeasesTest {
    private static final Duration LENGTH = Duration.ofNanos(10);

    /** A monotonic clock may begin anywhere, and overflow. */
    private long now = Long.MAX_VALUE - 5;

    private final Leases<String> leases = new Leases<>(() -> now);

    private boolean hasExpiredAfter(long nanos, String lease, int heartbeat) {
        now += nanos;
        return leases.hasExpired(lease, heartbeat, LENGTH);
    }

    @Test
    void expiresWhenItsHeartbeatHasStoodStill() {
        assertThat(hasExpiredAfter(0, "a", 1)).isFalse();
        assertThat(hasExpiredAfter(9, "a", 1)).isFalse();
        assertThat(hasExpiredAfter(1, "a", 1)).isTrue();
        assertThat(hasExpiredAfter(0, "b", 1)).isFalse();
    }

    @Test
    void beginsAgainWithAnyOtherHeartbeat() {
        assertThat(hasExpiredAfter(0, "a", 5)).isFalse();
        assertThat(hasExpiredAfter(100, "a", 4)).isFalse();
        assertThat(hasExpiredAfter(9, "a", 4)).isFalse();
        assertThat(hasExpiredAfter(1, "a", 4)).isTrue();
    }

    @Test
    void forgetsLeasesThatHaveEnded() {
        for (String lease : Set.of("kept", "forgotten", "unlisted")) {
            assertThat(hasExpiredAfter(0, lease, 1)).isFalse();
        }
        leases.retain(Set.of("kept", "forgotten"));
        leases.forget("forgotten");

        assertThat(hasExpiredAfter(10, "kept", 1)).isTrue();
        assertThat(hasExpiredAfter(0, "forgotten", 1)).isFalse();
        assertThat(hasExpiredAfter(0, "unlisted", 1)).isFalse();
    }
}
