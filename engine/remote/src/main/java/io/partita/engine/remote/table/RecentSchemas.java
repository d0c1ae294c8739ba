package io.partita.engine.remote.table;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Fence;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.WritePrecondition;
import io.partita.engine.remote.table.SchemaItems.Revision;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * Checks the schema versions of writes for an endpoint that cannot. A write is sent only if its table had that version at most
 * {@link #TRUSTED} ago, and acknowledged only if the table had it at most {@link #DELAY} before the answer. So a client that replaces
 * a record and waits for that delay then sees every acknowledged write of the former version. In other words, each reading is a
 * lease on the schema. Each machine measures only durations. Safe to share between threads.
 */
public final class RecentSchemas {
    private static final Duration TRUSTED = Duration.ofSeconds(2);

    /** From this age on, one of several writers renews a reading, so that the others need not wait when it ends. */
    private static final Duration AGED = Duration.ofMillis(1_800);

    /** The drivers of all releases rely on each other for this value. */
    private static final Duration DELAY = Duration.ofSeconds(3);

    /** On a link so slow that each reading arrives too old, the last one is taken. */
    private static final int MOST_READINGS = 3;

    /** How often a writer that waits for a renewal looks whether it has to stop. */
    private static final int WAIT_MILLIS = 20;

    private final Map<String, Reading> readings = new ConcurrentHashMap<>();
    /** Held during the renewal for a table, so that its other writers wait for that one. */
    private final Map<String, Lock> renewals = new ConcurrentHashMap<>();

    private final AtomicInteger writers = new AtomicInteger();
    private final Nodes nodes;
    private final SchemaItems items;
    private final Function<String, Long> describe;
    private final LongSupplier nanoTime;
    private final InstantSource clock;

    /** A time by two clocks, because the monotonic one stands still while the machine sleeps. */
    record Moment(long nanos, Instant date) {}

    /**
     * @param revision that of the record, or 0 for none
     * @param asked when the first request of the reading was sent
     */
    private record Reading(TableDescription table, long revision, long version, Moment asked) {}

    private record CheckedFence(RecentSchemas schemas, String table, long version) implements Fence {
        @Override
        public <T> T around(Supplier<T> calls) {
            return WritePrecondition.current().and(this::check).apply(calls);
        }

        @Override
        public void check() {
            schemas.require(table, version);
        }

        @Override
        public Duration delay() {
            return DELAY;
        }
    }

    /** @param describe reads a table completely, and returns the version of its schema */
    RecentSchemas(
            Nodes nodes,
            SchemaItems items,
            Function<String, Long> describe,
            LongSupplier nanoTime,
            InstantSource clock) {
        this.nodes = nodes;
        this.items = items;
        this.describe = describe;
        this.nanoTime = nanoTime;
        this.clock = clock;
    }

    Moment now() {
        return new Moment(nanoTime.getAsLong(), clock.instant());
    }

    private boolean isWithin(Duration age, Moment moment) {
        return nanoTime.getAsLong() - moment.nanos() < age.toNanos()
                && clock.instant().isBefore(moment.date().plus(age));
    }

    /** Notes a table whose record was read or found absent, and returns the fence of its version. */
    Fence note(TableDescription table, @Nullable Revision record, long version, Moment asked) {
        readings.merge(
                table.tableName(),
                new Reading(table, revision(record), version, asked),
                (old, next) -> next.asked().nanos() - old.asked().nanos() < 0 ? old : next);
        return new CheckedFence(this, table.tableName(), version);
    }

    private static long revision(@Nullable Revision record) {
        return record == null ? 0 : record.revision();
    }

    /** Whether the version of a write is for this class to check. */
    public boolean checks(WriteRequest write) {
        return write.options().schemaVersion() != 0 && readings.containsKey(write.table());
    }

    /** A write as the endpoint takes it. */
    public WriteRequest forEndpoint(WriteRequest write) {
        if (!checks(write)) {
            return write;
        }
        WriteOptions options = write.options().withSchemaVersion(0);
        if (write instanceof WriteRequest.Put put) {
            return new WriteRequest.Put(put.table(), put.item(), options);
        } else if (write instanceof WriteRequest.UpdateItem update) {
            return new WriteRequest.UpdateItem(update.table(), update.key(), update.update(), options);
        } else if (write instanceof WriteRequest.Delete delete) {
            return new WriteRequest.Delete(delete.table(), delete.key(), options);
        }
        return new WriteRequest.Check(write.table(), ((WriteRequest.Check) write).key(), options);
    }

    /**
     * Sends one request with these writes.
     *
     * @throws StoreException with {@code isSchemaChanged} if nothing was sent; UNKNOWN_OUTCOME if a change may have overtaken it
     */
    public <T> T send(List<WriteRequest> writes, Supplier<T> request) {
        writers.incrementAndGet();
        try {
            return sendChecked(writes, request);
        } finally {
            writers.decrementAndGet();
        }
    }

    private <T> T sendChecked(List<WriteRequest> writes, Supplier<T> request) {
        List<Map.Entry<String, Long>> versions = writes.stream()
                .filter(this::checks)
                .map(write -> Map.entry(write.table(), write.options().schemaVersion()))
                .distinct()
                .toList();
        List<Reading> reliedOn = new ArrayList<>();
        Runnable check = () -> {
            reliedOn.clear();
            versions.forEach(each -> reliedOn.add(require(each.getKey(), each.getValue())));
        };
        // The first check also covers what the request reads to prepare itself, such as the key of a dropped table.
        check.run();
        T answer = WritePrecondition.current().and(check).apply(request);
        try {
            reliedOn.forEach(this::confirm);
            return answer;
        } catch (StoreException failure) {
            throw new StoreException(
                    ErrorCode.UNKNOWN_OUTCOME,
                    "the write took so long that an ALTER TABLE of another client may have missed or undone it; read the row to find out",
                    failure);
        }
    }

    /** A recent reading in which a table has this version. */
    private Reading require(String table, long version) {
        for (int count = 1; ; count++) {
            Reading last = readings.get(table);
            if (last != null && last.version() == version && isWithin(TRUSTED, last.asked())) {
                if (count > 1 || writers.get() < 2 || isWithin(AGED, last.asked()) || !renewUnlessBusy(last)) {
                    return last;
                }
            } else if (last == null || renewedVersion(last) != version) {
                throw StoreException.schemaChanged(table);
            } else if (count == MOST_READINGS) {
                return last;
            }
        }
    }

    /** Returns false if another writer is at it. */
    private boolean renewUnlessBusy(Reading last) {
        Lock renewal = renewalOf(last);
        if (!renewal.tryLock()) {
            return false;
        }
        try {
            if (renewedVersion(last) != last.version()) {
                throw StoreException.schemaChanged(last.table().tableName());
            }
            return true;
        } finally {
            renewal.unlock();
        }
    }

    private Lock renewalOf(Reading reading) {
        return renewals.computeIfAbsent(reading.table().tableName(), name -> new ReentrantLock());
    }

    /** The version in a reading that is newer than this one. */
    private long renewedVersion(Reading last) {
        String table = last.table().tableName();
        Lock renewal = renewalOf(last);
        try {
            while (!renewal.tryLock(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                CallLimit.current().check();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "the write was interrupted before it was sent", interrupted);
        }
        try {
            Reading now = Objects.requireNonNull(readings.get(table));
            return now.asked().equals(last.asked()) || now.version() != last.version()
                    ? currentVersion(now)
                    : now.version();
        } finally {
            renewal.unlock();
        }
    }

    /**
     * Fails if a change may have read rows since a reading. Within the delay none can have, whatever other threads have seen meanwhile.
     * After it the revision decides, because a conversion of values can end with the version that it began with.
     */
    private void confirm(Reading reading) {
        String table = reading.table().tableName();
        if (!isWithin(DELAY, reading.asked())
                && require(table, reading.version()).revision() != reading.revision()) {
            throw StoreException.schemaChanged(table);
        }
    }

    /** The version that a table has now, or 0 if it is gone. It usually takes one GetItem. */
    private long currentVersion(Reading last) {
        String name = last.table().tableName();
        Moment asked = now();
        try {
            Revision record = items.read(last.table());
            if (revision(record) == last.revision() && (record != null || isSameTable(last))) {
                note(last.table(), record, last.version(), asked);
                return last.version();
            }
            return describe.apply(name);
        } catch (StoreException failure) {
            return switch (failure.code()) {
                case RESOURCE_NOT_FOUND -> 0;
                case ACCESS_DENIED, CORRUPTION -> describe.apply(name);
                default -> throw failure;
            };
        }
    }

    /** A table that was replaced has no record either. Before that, it has had one for at least the delay. */
    private boolean isSameTable(Reading last) {
        return isWithin(DELAY, last.asked())
                || SchemaItems.identity(
                                RemoteTableControl.describe(nodes, last.table().tableName()))
                        .equals(SchemaItems.identity(last.table()));
    }
}
