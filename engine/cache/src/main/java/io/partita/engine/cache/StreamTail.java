package io.partita.engine.cache;

import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the new records of one stream, in any order. For one thread at a time. */
final class StreamTail {
    /** So many pages of a shard are read in one round, so that a busy shard does not keep the others waiting. */
    private static final int MOST_PAGES = 10;

    /** A smaller page has not ended at the limit of 1 MB. Amazon allows a shard only five requests a second. */
    private static final int FULL_BYTES = 200_000;

    private final Streams streams;
    private final StreamId id;
    private final Set<String> known = new HashSet<>();
    private final Map<String, String> iterators = new HashMap<>();

    /** Begins after the newest record of each shard. */
    StreamTail(Streams streams, StreamDescription stream) {
        this.streams = streams;
        this.id = stream.id();
        for (StreamDescription.Shard shard : stream.shards()) {
            known.add(shard.id());
            if (shard.isOpen()) {
                iterators.put(shard.id(), streams.iterator(id, shard.id(), ShardPosition.End.LATEST));
            }
        }
    }

    /** Begins to read the shards that have appeared. */
    void findShards() {
        List<String> listed = streams.describe(id).shards().stream()
                .map(StreamDescription.Shard::id)
                .toList();
        for (String shard : listed) {
            if (!known.contains(shard)) {
                iterators.put(shard, streams.iterator(id, shard, ShardPosition.End.TRIM_HORIZON));
                known.add(shard);
            }
        }
        known.retainAll(Set.copyOf(listed));
    }

    void read(Consumer<StreamRecord> consumer) {
        boolean hasEnded = false;
        for (String shard : List.copyOf(iterators.keySet())) {
            hasEnded |= !read(shard, consumer);
        }
        if (hasEnded) {
            findShards();
        }
    }

    /** Returns whether the shard goes on. */
    private boolean read(String shard, Consumer<StreamRecord> consumer) {
        for (int i = 0; i < MOST_PAGES; i++) {
            RecordPage page = streams.read(id, iterators.get(shard), Streams.MAX_RECORDS);
            page.records().forEach(consumer);
            if (page.next() == null) {
                iterators.remove(shard);
                return false;
            }
            iterators.put(shard, page.next());
            if (page.records().size() < Streams.MAX_RECORDS
                    && page.records().stream().mapToInt(StreamRecord::sizeBytes).sum() < FULL_BYTES) {
                break;
            }
        }
        return true;
    }
}
