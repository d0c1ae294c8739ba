package io.partita.engine.regions.link;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Table;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads which items of a table have changed, from its stream. Every method fails with TRIMMED if records were removed
 * unread. For one thread.
 */
final class ChangedKeys {
    /** A page of fewer bytes has not ended for its size. */
    private static final int SHORT_PAGE_BYTES = 128 << 10;

    private final Streams streams;
    private final StreamId stream;
    private final KeySchema key;
    private final SortedMap<String, ShardProgress> cursors = new TreeMap<>();
    private String lastShard;
    private long through;

    /** No record will get a time at or below this one. */
    private long closed;

    /** @param reached every record of the shard up to this time was delivered */
    private record ShardProgress(String iterator, long reached) {}

    ChangedKeys(Streams streams, Table table, StreamPosition from) {
        this.streams = streams;
        this.stream =
                StreamId.of(table.name(), table.definition().settings().stream().created());
        this.key = table.key();
        this.lastShard = from.lastShard();
        this.through = from.through();
        this.closed = through;
        open(from.unfinished());
        if (!cursors.keySet().containsAll(from.unfinished())) {
            throw trimmed(null);
        }
    }

    private StoreException trimmed(@Nullable StoreException cause) {
        return new StoreException(
                ErrorCode.TRIMMED, "A shard of table " + stream.table() + " has expired before it was sent", cause);
    }

    /** Opens these shards, and the new ones. */
    private void open(List<String> wanted) {
        for (StreamDescription.Shard shard : streams.describe(stream).shards()) {
            boolean isNew = shard.id().compareTo(lastShard) > 0;
            if (isNew || wanted.contains(shard.id())) {
                String after = new SequenceNumber(
                                Objects.requireNonNull(SequenceNumber.parse(shard.firstNumber()))
                                        .shard(),
                                through)
                        .text();
                cursors.put(
                        shard.id(),
                        new ShardProgress(
                                streams.iterator(stream, shard.id(), new ShardPosition.Numbered(after, false)),
                                through));
                lastShard = isNew ? shard.id() : lastShard;
            }
        }
    }

    /** Drops the closed shards that have nothing to deliver, so that their expiry is no loss. */
    void skipFinished() {
        cursors.values().removeIf(cursor -> {
            RecordPage page = streams.read(stream, cursor.iterator(), 1);
            return page.next() == null && page.records().isEmpty();
        });
    }

    /** Lets the position advance to a time of which all later writes get a higher one. */
    void closeAt(long time) {
        open(List.of());
        closed = Math.max(closed, time);
    }

    /**
     * Reads a page of each shard, and goes on after what the receiver has taken without a failure.
     *
     * @return whether more records may wait
     */
    boolean deliver(Consumer<List<PrimaryKey>> receiver) {
        Map<String, RecordPage> pages = new TreeMap<>();
        Set<PrimaryKey> keys = new LinkedHashSet<>();
        boolean hasMore = false;
        for (String shard : List.copyOf(cursors.keySet())) {
            RecordPage page = read(cursors.get(shard));
            pages.put(shard, page);
            page.records().forEach(record -> keys.add(key.keyOf(record.keys())));
            hasMore |= page.next() == null
                    || page.records().size() == Streams.MAX_RECORDS
                    || page.records().stream().mapToInt(StreamRecord::sizeBytes).sum() > SHORT_PAGE_BYTES;
            if (keys.size() >= Streams.MAX_RECORDS) {
                advance(pages, keys, receiver);
            }
        }
        advance(pages, keys, receiver);
        through = Math.max(
                through,
                cursors.values().stream().mapToLong(ShardProgress::reached).reduce(closed, Math::min));
        return hasMore;
    }

    private RecordPage read(ShardProgress cursor) {
        try {
            return streams.read(stream, cursor.iterator(), Streams.MAX_RECORDS);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND ? trimmed(failure) : failure;
        }
    }

    /** The children of a shard are opened before the shard is forgotten. */
    private void advance(Map<String, RecordPage> pages, Set<PrimaryKey> keys, Consumer<List<PrimaryKey>> receiver) {
        receiver.accept(List.copyOf(keys));
        if (pages.values().stream().anyMatch(page -> page.next() == null)) {
            open(List.of());
        }
        pages.forEach((shard, page) -> cursors.compute(
                shard,
                (same, cursor) -> page.next() == null
                        ? null
                        : new ShardProgress(page.next(), Math.max(cursor.reached(), reached(page)))));
        pages.clear();
        keys.clear();
    }

    private long reached(RecordPage page) {
        return page.records().isEmpty()
                ? closed
                : Objects.requireNonNull(SequenceNumber.parse(
                                page.records().get(page.records().size() - 1).sequenceNumber()))
                        .position();
    }

    StreamPosition position() {
        return new StreamPosition(through, List.copyOf(cursors.keySet()), lastShard);
    }
}
