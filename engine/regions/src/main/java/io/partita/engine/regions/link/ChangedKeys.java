package io.partita.engine.regions.link;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.ShardCursor;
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

/**
 * Reads which items of a table have changed, from its stream. Every method fails with TRIMMED if records were removed
 * unread. For one thread.
 */
final class ChangedKeys {
    private final Streams streams;
    private final StreamId stream;
    private final KeySchema key;
    private final SortedMap<String, ShardProgress> cursors = new TreeMap<>();

    /** The keys that were read, and that the receiver has yet to take. */
    private final Set<PrimaryKey> undelivered = new LinkedHashSet<>();

    private String lastShard;
    private long through;

    /** No record will get a time at or below this one. */
    private long closed;

    /** @param reached every record of the shard up to this time was read */
    private record ShardProgress(ShardCursor cursor, long reached) {}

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
            throw new StoreException(
                    ErrorCode.TRIMMED, "A shard of table " + stream.table() + " has expired before it was sent");
        }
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
                                new ShardCursor(streams, stream, shard, new ShardPosition.Numbered(after, false)),
                                through));
                lastShard = isNew ? shard.id() : lastShard;
            }
        }
    }

    /** The position after a time. It lacks the closed shards that have nothing to deliver, so that their expiry is no loss. */
    static StreamPosition after(Streams streams, Table table, long time) {
        ChangedKeys probe = new ChangedKeys(streams, table, new StreamPosition(time, List.of(), ""));
        probe.cursors
                .values()
                .removeIf(shard ->
                        shard.cursor().read(1).isEmpty() && shard.cursor().isEnded());
        return probe.position();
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
        flush(receiver);
        boolean hasMore = false;
        for (Map.Entry<String, ShardProgress> shard : cursors.entrySet()) {
            ShardCursor cursor = shard.getValue().cursor();
            List<StreamRecord> page = cursor.read(Streams.MAX_RECORDS);
            page.forEach(record -> undelivered.add(key.keyOf(record.keys())));
            shard.setValue(new ShardProgress(cursor, Math.max(shard.getValue().reached(), reached(page))));
            hasMore |= cursor.isEnded() || cursor.isBehind();
            if (undelivered.size() >= Streams.MAX_RECORDS) {
                flush(receiver);
            }
        }
        flush(receiver);
        if (cursors.values().stream().anyMatch(shard -> shard.cursor().isEnded())) {
            // The children of a shard are opened before the shard is forgotten.
            open(List.of());
            cursors.values().removeIf(shard -> shard.cursor().isEnded());
        }
        through = Math.max(
                through,
                cursors.values().stream().mapToLong(ShardProgress::reached).reduce(closed, Math::min));
        return hasMore;
    }

    private void flush(Consumer<List<PrimaryKey>> receiver) {
        receiver.accept(List.copyOf(undelivered));
        undelivered.clear();
    }

    private long reached(List<StreamRecord> page) {
        return page.isEmpty()
                ? closed
                : Objects.requireNonNull(
                                SequenceNumber.parse(page.get(page.size() - 1).sequenceNumber()))
                        .position();
    }

    StreamPosition position() {
        return new StreamPosition(through, List.copyOf(cursors.keySet()), lastShard);
    }
}
