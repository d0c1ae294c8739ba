package io.partita.planner.values.session;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes time-outs as SET and SHOW have them. */
public final class TimeoutText {
    static final String FORM = "(\\d{1,10}(?:\\.\\d{1,6})?) ?(ms|s|min|h|d|)";

    /** The longest value, as for the property lockTimeout. */
    public static final Duration LONGEST = Duration.ofDays(1);

    private static final Pattern TIME = Pattern.compile(FORM);
    private static final Map<String, Integer> MILLIS =
            Map.of("", 1, "ms", 1, "s", 1_000, "min", 60_000, "h", 3_600_000, "d", 86_400_000);

    private TimeoutText() {}

    /** Reads a {@linkplain Setting#normalized normalized} value. */
    public static Duration read(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            throw new IllegalArgumentException("no time-out: " + text);
        }
        BigDecimal millis = new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(MILLIS.get(time.group(2))));
        return Duration.ofMillis(Math.min(millis.setScale(0, RoundingMode.UP).longValue(), LONGEST.toMillis()));
    }

    /** Reads a value that another process has sent. One that is absent or malformed is zero. */
    public static Duration readOrZero(@Nullable String text) {
        return text != null && TIME.matcher(text).matches() ? read(text) : Duration.ZERO;
    }

    public static String of(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
