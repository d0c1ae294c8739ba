package io.partita.engine.cache;

import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardFollower;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.util.function.Consumer;

/** Reads the new records of one stream. After a failure, the next round goes on at the same place. For one thread at a time. */
final class StreamTail {
    /** So many pages of a shard are read in one round, so that a busy shard does not keep the others waiting. */
    private static final int MOST_PAGES = 10;

    private final ShardFollower shards;

    /** Begins after the newest record of each shard. */
    StreamTail(Streams streams, StreamDescription stream) {
        shards = new ShardFollower(
                streams,
                stream,
                shard -> !shard.isOpen(),
                shard -> new ShardCursor(streams, stream.id(), shard, ShardPosition.End.LATEST));
    }

    void read(Consumer<StreamRecord> consumer) {
        for (ShardCursor cursor : shards.cursors()) {
            int pages = 0;
            do {
                cursor.read(Streams.MAX_RECORDS).forEach(consumer);
            } while (cursor.isBehind() && ++pages < MOST_PAGES);
        }
        boolean unused = shards.endRound();
    }
}
