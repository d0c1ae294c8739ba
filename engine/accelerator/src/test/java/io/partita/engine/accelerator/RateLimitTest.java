package io.partita.engine.accelerator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RateLimitTest {
    private long time;

    @Test
    void aLargeRequestIsAdmittedAndThenPaidFor() {
        RateLimit limit = new RateLimit(10, () -> time);
        limit.admit(30);
        time += TimeUnit.SECONDS.toNanos(2);
        assertThatThrownBy(() -> limit.admit(1)).hasMessageContaining("10 requests a second");
        time += TimeUnit.HOURS.toNanos(1);
        IntStream.range(0, 10).forEach(request -> limit.admit(1));
        assertThatThrownBy(() -> limit.admit(1))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.THROTTLED));
        assertThat(limit.refused()).isEqualTo(2);
    }
}
