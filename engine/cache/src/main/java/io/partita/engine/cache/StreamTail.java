package io.partita.engine.cache;

import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** Reads the new records of one stream. After a failure, the next round goes on at the same place. For one thread at a time. */
final class StreamTail {
    /** So many pages of a shard are read in one round, so that a busy shard does not keep the others waiting. */
    private static final int MOST_PAGES = 10;

    private final Streams streams;
    private final ShardOrder order = new ShardOrder();
    private final Queue<StreamDescription.Shard> unopened = new ArrayDeque<>();
    private final List<ShardCursor> cursors = new ArrayList<>();
    private StreamDescription stream;
    private int rounds;

    /** Begins after the newest record of each shard. */
    StreamTail(Streams streams, StreamDescription stream) {
        this.streams = streams;
        this.stream = stream;
        order.skipClosed(stream);
        order.next(stream)
                .forEach(shard -> cursors.add(new ShardCursor(streams, stream.id(), shard, ShardPosition.End.LATEST)));
    }

    void read(Consumer<StreamRecord> consumer) {
        for (ShardCursor cursor : cursors) {
            int pages = 0;
            do {
                cursor.read(Streams.MAX_RECORDS).forEach(consumer);
            } while (cursor.isBehind() && ++pages < MOST_PAGES);
            if (cursor.isEnded()) {
                order.finish(cursor.shard().id());
            }
        }
        if (cursors.removeIf(ShardCursor::isEnded) || order.isOutdated(stream, ++rounds)) {
            stream = streams.describe(stream.id());
            rounds = 0;
            unopened.addAll(order.next(stream));
        }
        while (!unopened.isEmpty()) {
            cursors.add(
                    ShardCursor.ofNewShard(streams, stream.id(), unopened.element(), ShardPosition.End.TRIM_HORIZON));
            unopened.remove();
        }
    }
}
