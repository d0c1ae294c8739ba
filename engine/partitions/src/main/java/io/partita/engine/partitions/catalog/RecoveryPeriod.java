package io.partita.engine.partitions.catalog;

/**
 * How long the history of a table is kept.
 *
 * @param days 0 while point-in-time recovery is off
 * @param sinceMillis when it was last switched on
 */
public record RecoveryPeriod(int days, long sinceMillis) {
    static final RecoveryPeriod NONE = new RecoveryPeriod(0, 0);

    /** Each history of a table begins later than the one before, because the time tells them apart. */
    RecoveryPeriod changedTo(int newDays, long nowMillis) {
        return new RecoveryPeriod(
                newDays, days == 0 && newDays > 0 ? Math.max(nowMillis, sinceMillis + 1) : sinceMillis);
    }
}
