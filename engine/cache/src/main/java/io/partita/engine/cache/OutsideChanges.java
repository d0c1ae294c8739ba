package io.partita.engine.cache;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices what happens around the cache. It follows the streams of the tables that are in use, and compares their
 * descriptions from time to time. A table that is idle until its entries have expired is forgotten.
 */
final class OutsideChanges {
    static final Duration POLL = ShardCursor.AMAZON_PAUSE;

    private static final long DESCRIBE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A request does not wait for the iterators of more shards. */
    private static final int FEW_SHARDS = 32;

    private final CacheParts parts;
    private final ConcurrentMap<StreamId, StreamTail> tails = new ConcurrentHashMap<>();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private long describedAt;
    private volatile boolean isClosing;

    OutsideChanges(CacheParts parts) {
        this.parts = parts;
        this.describedAt = parts.nanoTime().getAsLong();
    }

    /** The stream that the cache follows for a table, or null. */
    private @Nullable StreamId stream(TableDescription table) {
        StreamSettings stream = table.definition().settings().stream();
        return stream.isOn() && parts.options().followsStreams() ? StreamId.of(table.name(), stream.created()) : null;
    }

    /** Begins to follow a table of which nothing is cached yet. If that fails, a later round begins, and empties the table. */
    void follow(TableDescription table) {
        StreamId id = stream(table);
        if (id != null && !tails.containsKey(id)) {
            try {
                StreamDescription stream = parts.store().streams().describe(id);
                if (stream.shards().stream()
                                .filter(StreamDescription.Shard::isOpen)
                                .count()
                        <= FEW_SHARDS) {
                    tails.putIfAbsent(id, new StreamTail(parts.store().streams(), stream));
                }
            } catch (StoreException failure) {
                report(table.name(), failure);
            }
        }
    }

    /** Does one round, in one thread at a time. Returns the pause before the next, or null if no table is in use. */
    @Nullable
    Duration round() {
        long now = parts.nanoTime().getAsLong();
        boolean describes = now - describedAt >= DESCRIBE_NANOS;
        describedAt = describes ? now : describedAt;
        Set<StreamId> unused = new HashSet<>(tails.keySet());
        List<CachedTable> tables = parts.tables().all();
        for (CachedTable table : tables) {
            unused.remove(stream(table.description()));
            try {
                if (now - table.usedAt() > parts.options().longestNanos() || (describes && isReplaced(table))) {
                    parts.tables().forget(table.name(), 0);
                } else {
                    read(table, describes);
                }
            } catch (StoreException failure) {
                report(table.name(), failure);
            }
        }
        unused.forEach(tails::remove);
        return tables.isEmpty() && unused.isEmpty() ? null : POLL;
    }

    private boolean isReplaced(CachedTable table) {
        TableDescription was = table.description();
        try {
            TableDescription now = parts.store().describeKeys(table.name());
            return !now.created().equals(was.created())
                    || !now.definition().key().equals(was.definition().key())
                    || !now.definition().indexes().equals(was.definition().indexes())
                    || !Objects.equals(stream(now), stream(was));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.ACCESS_DENIED) {
                return true;
            }
            throw failure;
        }
    }

    private void read(CachedTable table, boolean describes) {
        StreamId id = stream(table.description());
        StreamTail tail = id == null ? null : tails.get(id);
        if (tail != null) {
            try {

                tail.read(record -> invalidate(table, record));
            } catch (StoreException failure) {
                if (failure.code().retry() == ErrorCode.Retry.NEVER) {
                    tails.remove(id);
                }
                throw failure;
            }
        } else if (id != null && describes) {
            tails.put(
                    id,
                    new StreamTail(
                            parts.store().streams(), parts.store().streams().describe(id)));
            parts.tables().empty(table.name(), 0);
        }
    }

    /** The record of a write through the cache leaves its item there. */
    private void invalidate(CachedTable table, StreamRecord record) {
        PrimaryKey key = table.keyOf(record.keys());
        boolean showsItem = record.newImage() != null || record.kind() == StreamRecord.Kind.REMOVE;
        if (key != null) {
            parts.tables()
                    .invalidate(
                            table.name(),
                            key,
                            0,
                            bytes -> showsItem && Objects.equals(CachedValues.item(bytes), record.newImage()));
        }
    }

    /** Closing the cache interrupts a round, which is no failure to report. */
    void expectInterruption() {
        isClosing = true;
    }

    /** Entries still expire, so a stream that cannot be read does no further harm. */
    private void report(String table, StoreException failure) {
        if (!isClosing && reported.add(table)) {
            System.getLogger(OutsideChanges.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "The cache cannot follow the table " + table
                                    + ", so other writes may show only when entries expire: " + failure.getMessage());
        }
    }
}
