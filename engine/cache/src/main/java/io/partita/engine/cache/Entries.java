package io.partita.engine.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.partita.engine.api.CallLimit;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cached values, bounded in bytes. A fill or a write first puts a lease in the place of the value, and stores its
 * result only if the lease is still there. Every change of the key removes the lease, so a slow fill never replaces a
 * newer write. Safe for any number of threads.
 */
final class Entries {
    /** The heap of an entry beside its value and the values of its key, measured with compressed references. */
    private static final int OVERHEAD_BYTES = 340;

    private static final long POLL_MILLIS = 20;

    private final com.github.benmanes.caffeine.cache.Cache<Object, Entry> entries;

    /** What lies under a key. */
    sealed interface Entry {}

    /**
     * An encoded value.
     *
     * @param units what reading it has cost, or would cost
     * @param tick when its read began
     * @param keyBytes the heap of its key
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Held(byte[] value, double units, long tick, long expiresAt, int keyBytes) implements Entry {}

    /** A read that is under way. Other readers of the key wait for it. */
    static final class Fill implements Entry {
        private final long tick;
        private final CompletableFuture<@Nullable Held> result = new CompletableFuture<>();

        Fill(long tick) {
            this.tick = tick;
        }

        long tick() {
            return tick;
        }

        /** Waits within the caller's own limit. Returns null if the read has failed. */
        @Nullable
        Held await() {
            long waited = 0;
            while (true) {
                try {
                    return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException notYet) {
                    waited += TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    CallLimit.current().check();
                } catch (ExecutionException never) {
                    return null;
                }
                RuntimeException reason = CallLimit.current().reasonToStop(waited);
                if (reason != null) {
                    throw CallLimit.stopped(reason);
                }
            }
        }
    }

    /** A write that is under way. Readers of the key pass by. */
    static final class Write implements Entry {}

    Entries(long maxBytes, LongSupplier nanoTime) {
        // A lease weighs nothing, so that it is never evicted.
        entries = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .weigher((Object key, Entry entry) ->
                        entry instanceof Held held ? OVERHEAD_BYTES + held.keyBytes() + held.value().length : 0)
                .expireAfter(Expiry.writing((Object key, Entry entry) -> Duration.ofNanos(
                        entry instanceof Held held
                                ? Math.max(0, held.expiresAt() - nanoTime.getAsLong())
                                : Long.MAX_VALUE)))
                .ticker(nanoTime::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /**
     * What a reader finds. If that is its own fill, it must {@link #end} it.
     *
     * @param changed the tick of the last change that concerns the key; what was read before it does not count
     */
    Entry find(Object key, long changed, Supplier<Fill> own) {
        Entry found = entries.getIfPresent(key);
        return isCurrent(found, changed)
                ? found
                : entries.asMap().compute(key, (same, now) -> isCurrent(now, changed) ? now : own.get());
    }

    private static boolean isCurrent(@Nullable Entry entry, long changed) {
        return entry instanceof Held held
                ? held.tick() >= changed
                : entry instanceof Fill fill ? fill.tick >= changed : entry != null;
    }

    /** Ends a fill with its value, or with null. Only the first call counts. */
    void end(Object key, Fill fill, @Nullable Held value) {
        if (!fill.result.isDone()) {
            entries.asMap().computeIfPresent(key, (same, now) -> now == fill ? value : now);
            fill.result.complete(value);
        }
    }

    Write beginWrite(Object key) {
        Write write = new Write();
        entries.put(key, write);
        return write;
    }

    /** Keeps the written value, unless another change of the key has overlapped: the store may have either as the later one. */
    void end(Object key, Write write, @Nullable Held value) {
        entries.asMap().computeIfPresent(key, (same, now) -> now == write ? value : null);
    }

    /** Removes what lies under a key, except a value that passes a test. */
    void evict(Object key, Predicate<byte[]> stays) {
        entries.asMap()
                .computeIfPresent(
                        key, (same, now) -> now instanceof Held held && stays.test(held.value()) ? now : null);
    }

    long bytes() {
        entries.cleanUp();
        return entries.policy().eviction().orElseThrow().weightedSize().orElseThrow();
    }
}
