package io.partita.engine.api.stream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;

/** Keeps a cursor on each shard of a stream that may be read now. After a failure, the next call goes on at the same place. For one thread at a time. */
public final class ShardFollower {

    private final Streams streams;
    private final ShardOrder order = new ShardOrder();
    private final Queue<StreamDescription.Shard> unopened = new ArrayDeque<>();
    private final List<ShardCursor> cursors = new ArrayList<>();
    private StreamDescription stream;
    private int rounds;

    /**
     * @param isFinished tests whether a shard is not to be read
     * @param opener opens the first shards; those that follow them are read from their beginning
     */
    public ShardFollower(
            Streams streams,
            StreamDescription stream,
            Predicate<StreamDescription.Shard> isFinished,
            Function<StreamDescription.Shard, ShardCursor> opener) {
        this.streams = streams;
        this.stream = stream;
        stream.shards().stream().filter(isFinished).forEach(shard -> order.finish(shard.id()));
        order.next(stream).forEach(shard -> cursors.add(opener.apply(shard)));
    }

    /** The stream as it was last described. */
    public StreamDescription stream() {
        return stream;
    }

    /** Those of this round, which the caller reads before it calls {@link #endRound}. */
    public List<ShardCursor> cursors() {
        return Collections.unmodifiableList(cursors);
    }

    /** Replaces the cursors that have ended with those of their children, and returns whether the cursors of the round were all that the stream has. */
    public boolean endRound() {
        cursors.stream()
                .filter(ShardCursor::isEnded)
                .forEach(cursor -> order.finish(cursor.shard().id()));
        if (cursors.removeIf(ShardCursor::isEnded) || order.isOutdated(stream, ++rounds)) {
            stream = streams.describe(stream.id());
            rounds = 0;
            unopened.addAll(order.next(stream));
        }
        boolean wereAll = unopened.isEmpty() && (streams.isExact() || !order.awaitsChild(stream));
        while (!unopened.isEmpty()) {
            cursors.add(
                    ShardCursor.ofNewShard(streams, stream.id(), unopened.element(), ShardPosition.End.TRIM_HORIZON));
            unopened.remove();
        }
        return wereAll;
    }
}
