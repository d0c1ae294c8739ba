package io.partita.engine.api.backup;

import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Makes the labels of backups, exports and imports. They sort in the order in which they were made here. Safe for any number of threads. */
public final class Labels {
    private final LongSupplier random;
    private final AtomicLong lastMillis = new AtomicLong();

    public Labels(LongSupplier random) {
        this.random = random;
    }

    public String next(Instant now) {
        return String.format(
                Locale.ROOT,
                "%014d-%08x",
                lastMillis.updateAndGet(last -> Math.max(last + 1, now.toEpochMilli())),
                (int) random.getAsLong());
    }
}
