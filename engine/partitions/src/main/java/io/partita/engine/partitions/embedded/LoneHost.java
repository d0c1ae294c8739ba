package io.partita.engine.partitions.embedded;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.load.job.BackupHost;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The process of an embedded store, as its backups see it. */
final class LoneHost implements BackupHost {
    private final InstantSource clock;
    private final LongSupplier random;
    private final boolean mayWrite;
    private final BooleanSupplier isFull;
    private final Map<String, String> complaints = new ConcurrentHashMap<>();

    LoneHost(InstantSource clock, LongSupplier random, boolean mayWrite, BooleanSupplier isFull) {
        this.isFull = isFull;
        this.clock = clock;
        this.random = random;
        this.mayWrite = mayWrite;
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long random() {
        return random.getAsLong();
    }

    @Override
    public ScheduledExecutorService newExecutor(String name) {
        return EmbeddedItemStoreProvider.background(name);
    }

    @Override
    public void pause(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    @Override
    public boolean leads() {
        return mayWrite;
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public boolean isFull() {
        return isFull.getAsBoolean();
    }

    /** Logs a failure once while it repeats. */
    @Override
    public void report(String name, RuntimeException failure) {
        System.Logger log = System.getLogger(LoneHost.class.getName());
        String text = name + " failed and is tried again; cause: " + failure.getMessage();
        if (!(failure instanceof StoreException)) {
            log.log(System.Logger.Level.WARNING, name + " failed unexpectedly; please report this", failure);
        } else if (!text.equals(complaints.put(name, text))) {
            log.log(System.Logger.Level.WARNING, text);
        }
    }
}
