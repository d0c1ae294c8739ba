package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.CapacityReport;
import java.util.Arrays;

/** The use of one dimension by second and by minute, counted from the start of the process. Not safe for threads. */
final class UsageHistory {
    /** How many minutes it remembers, the current one included. */
    static final int MINUTES = 33;

    private static final int SECONDS = 60;

    private final double[] secondUnits = new double[SECONDS];
    private final long[] secondRefusals = new long[SECONDS];
    private final double[] minuteUnits = new double[MINUTES];
    private long second;
    private long lastUse;

    UsageHistory(long second) {
        this.second = second;
        this.lastUse = second;
    }

    /** Makes a later second the current one. */
    void advance(long now) {
        for (long each = Math.max(second, now - SECONDS) + 1; each <= now; each++) {
            secondUnits[(int) (each % SECONDS)] = 0;
            secondRefusals[(int) (each % SECONDS)] = 0;
        }
        for (long each = Math.max(second / SECONDS, now / SECONDS - MINUTES) + 1; each <= now / SECONDS; each++) {
            minuteUnits[(int) (each % MINUTES)] = 0;
        }
        second = Math.max(second, now);
    }

    void add(double units, long refusals) {
        secondUnits[(int) (second % SECONDS)] += units;
        secondRefusals[(int) (second % SECONDS)] += refusals;
        minuteUnits[(int) (second / SECONDS % MINUTES)] += units;
        lastUse = units == 0 && refusals == 0 ? lastUse : second;
    }

    /** Whether it has nothing but zeros. */
    boolean isForgotten() {
        return second - lastUse > MINUTES * SECONDS;
    }

    /** The units a second in a whole minute; the last one is 1 minute ago. */
    double rate(int minutesAgo) {
        long minute = second / SECONDS - minutesAgo;
        return minute < 0 ? 0 : minuteUnits[(int) (minute % MINUTES)] / SECONDS;
    }

    CapacityReport.Usage lastMinute() {
        return new CapacityReport.Usage(
                Arrays.stream(secondUnits).sum(),
                Arrays.stream(secondUnits).max().orElse(0),
                Arrays.stream(secondRefusals).sum());
    }
}
