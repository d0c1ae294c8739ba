package io.partita.engine.api.pace;

import java.time.Duration;

/** The pause between attempts, which doubles with each failure. A caller that may collide with others waits for a random part of it. */
public record GrowingPause(Duration first, Duration longest) {
    public GrowingPause {
        if (first.isNegative() || first.isZero() || first.compareTo(longest) > 0) {
            throw new IllegalArgumentException("no pause grows from " + first + " to " + longest);
        }
    }

    public static GrowingPause ofMillis(long first, long longest) {
        return new GrowingPause(Duration.ofMillis(first), Duration.ofMillis(longest));
    }

    /** The pause after so many failures in a row. There is none before the first failure. */
    public Duration after(long failures) {
        Duration pause = failures > 0 ? first : Duration.ZERO;
        for (long i = 1; i < failures && pause.compareTo(longest) < 0; i++) {
            pause = pause.plus(pause);
        }
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
