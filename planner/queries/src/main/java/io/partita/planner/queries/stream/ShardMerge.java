package io.partita.planner.queries.stream;

import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Merges the shards of a stream by the times of their records. It holds one page of each shard. For one thread. */
final class ShardMerge {
    /** The pages of all shards together have about so many records. */
    private static final int RECORDS = 4_000;

    private static final int LEAST_PAGE = 16;

    /** At Amazon, so many pages of busy shards stand for the pause between two rounds. */
    private static final int PAGES_OF_A_ROUND = 20;

    private final Streams streams;
    private final Range range;
    private final Predicate<StreamRecord> isWanted;
    private final ShardOrder order = new ShardOrder();
    private final Queue<ShardReader> ready = new PriorityQueue<>(
            Comparator.comparing(reader -> reader.records().element().time()));

    /** The shards that have no record at hand, and have to be asked before the next record is chosen. */
    private final Queue<ShardReader> due = new ArrayDeque<>();

    /** The shards that are asked again in the next round. */
    private final List<ShardReader> idle = new ArrayList<>();

    private final Map<String, ShardReader.End> ends = new HashMap<>();
    private final Set<String> firstShards = new HashSet<>();
    private StreamDescription stream;
    private int pagesOfRound;
    private int roundsOfDescription;
    private boolean hasEndedByEmptyPages;

    /**
     * The changes to read.
     *
     * @param follows whether they include those that are made after {@code now}
     */
    record Range(ShardPosition start, Instant now, boolean follows) {
        private ShardPosition startOfChildren() {
            return start == ShardPosition.End.LATEST ? ShardPosition.End.TRIM_HORIZON : start;
        }
    }

    ShardMerge(Streams streams, StreamDescription stream, Range range, Predicate<StreamRecord> isWanted) {
        this.streams = streams;
        this.stream = stream;
        this.range = range;
        this.isWanted = isWanted;
        for (StreamDescription.Shard shard : stream.shards()) {
            firstShards.add(shard.id());
            if (shard.isOpen() && !range.follows()) {
                ends.put(
                        shard.id(),
                        new ShardReader.End(
                                () -> new ShardCursor(streams, stream.id(), shard, ShardPosition.End.LATEST)));
            }
        }
        if (range.start() == ShardPosition.End.LATEST) {
            order.skipClosed(stream);
        }
        begin(range.start());
    }

    private void begin(ShardPosition from) {
        for (StreamDescription.Shard shard : order.next(stream)) {
            ShardCursor cursor = firstShards.contains(shard.id())
                    ? new ShardCursor(streams, stream.id(), shard, from, range.now())
                    : ShardCursor.ofNewShard(streams, stream.id(), shard, from);
            due.add(new ShardReader(cursor, ends.remove(shard.id())));
        }
    }

    /** The next record, or null at the end of a round, after which the caller pauses. */
    @Nullable
    StreamRecord next() {
        int limit = Math.max(LEAST_PAGE, Math.min(Streams.MAX_RECORDS, RECORDS / (1 + ready.size() + due.size())));
        for (ShardReader reader = due.poll(); reader != null; reader = due.poll()) {
            reader.fill(limit, isWanted);
            if (!reader.records().isEmpty()) {
                ready.add(reader);
            } else if (reader.isFinished()) {
                finish(reader);
            } else {
                idle.add(reader);
            }
        }
        ShardReader first = ready.poll();
        if (first == null) {
            beginRound();
            return null;
        }
        StreamRecord record = first.records().remove();
        if (first.records().isEmpty()) {
            afterPage(first);
        } else {
            ready.add(first);
        }
        return record;
    }

    private void afterPage(ShardReader reader) {
        if (!range.follows()) {
            due.add(reader);
        } else if (streams.isExact() || reader.cursor().isBehind()) {
            // Without a new round, a busy shard would keep the others waiting.
            if (streams.isExact() || ++pagesOfRound == PAGES_OF_A_ROUND) {
                beginRound();
            }
            due.add(reader);
        } else {
            idle.add(reader);
        }
    }

    private void beginRound() {
        pagesOfRound = 0;
        due.addAll(idle);
        idle.clear();
        if (range.follows() && order.isOutdated(stream, ++roundsOfDescription)) {
            describe();
            begin(range.startOfChildren());
        }
    }

    private void describe() {
        stream = streams.describe(stream.id());
        roundsOfDescription = 0;
    }

    private void finish(ShardReader reader) {
        StreamDescription.Shard shard = reader.cursor().shard();
        hasEndedByEmptyPages |= reader.hasEndedByEmptyPages();
        order.finish(shard.id());
        if (range.follows() && shard.isOpen()) {
            describe();
        }
        begin(range.startOfChildren());
    }

    boolean isReady() {
        return due.isEmpty() && !ready.isEmpty();
    }

    /** Whether no record will come any more. To be asked after {@link #next} has returned none. */
    boolean isOver() {
        return due.isEmpty() && (!range.follows() || order.isOver(stream));
    }

    /** Whether a merge that is over has certainly had all changes of its range. */
    boolean isProvedComplete() {
        ShardOrder closed = new ShardOrder();
        closed.skipClosed(stream);
        return streams.isExact() || !(hasEndedByEmptyPages || closed.awaitsChild(stream));
    }
}
