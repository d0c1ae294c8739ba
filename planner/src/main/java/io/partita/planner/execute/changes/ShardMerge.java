package io.partita.planner.execute.changes;

import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Merges the shards of a stream by the times of their records. It holds one page of each shard. For one thread. */
final class ShardMerge {
    /** The pages of all shards together have about so many records. */
    private static final int RECORDS = 4_000;

    private static final int LEAST_PAGE = 16;

    private final Streams streams;
    private final boolean follows;
    private final ShardOrder order = new ShardOrder();
    private final Queue<Reader> ready = new PriorityQueue<>(
            Comparator.comparing(reader -> reader.records.element().time()));
    /** The shards that have no record at hand, and have to be asked before the next record is chosen. */
    private final Queue<Reader> due = new ArrayDeque<>();
    /** The shards that had no record when they were asked. They are asked again when all others have none. */
    private final List<Reader> idle = new ArrayList<>();
    /** Of a merge that does not follow: the changes after its start, by shard. */
    private final Map<String, ShardCursor> later = new HashMap<>();

    private final ShardPosition ofChildren;
    private StreamDescription stream;

    /** @param follows whether it reads changes that are made after this call */
    ShardMerge(Streams streams, StreamDescription stream, ShardPosition start, boolean follows) {
        this.streams = streams;
        this.stream = stream;
        this.follows = follows;
        this.ofChildren = start == ShardPosition.End.LATEST ? ShardPosition.End.TRIM_HORIZON : start;
        for (StreamDescription.Shard shard : stream.shards()) {
            if (shard.isOpen() && !follows) {
                later.put(shard.id(), new ShardCursor(streams, stream.id(), shard, ShardPosition.End.LATEST));
            } else if (!shard.isOpen() && start == ShardPosition.End.LATEST) {
                order.finish(shard.id());
            }
        }
        begin(start);
    }

    private void begin(ShardPosition from) {
        for (StreamDescription.Shard shard : order.next(stream)) {
            due.add(new Reader(new ShardCursor(streams, stream.id(), shard, from), later.remove(shard.id())));
        }
    }

    /** The next record, or null if there is none now. */
    @Nullable
    StreamRecord next() {
        int limit = Math.max(LEAST_PAGE, Math.min(Streams.MAX_RECORDS, RECORDS / (1 + ready.size() + due.size())));
        for (Reader reader = due.poll(); reader != null; reader = due.poll()) {
            reader.fill(limit);
            if (!reader.records.isEmpty()) {
                ready.add(reader);
            } else if (reader.isFinished()) {
                finish(reader.cursor.shard());
            } else {
                idle.add(reader);
            }
        }
        Reader first = ready.poll();
        if (first == null) {
            due.addAll(idle);
            idle.clear();
            return null;
        }
        StreamRecord record = first.records.remove();
        if (first.records.isEmpty() && follows) {
            // Otherwise a busy shard would keep the others waiting.
            due.addAll(idle);
            idle.clear();
        }
        (first.records.isEmpty() ? due : ready).add(first);
        return record;
    }

    private void finish(StreamDescription.Shard shard) {
        order.finish(shard.id());
        if (follows && shard.isOpen()) {
            stream = streams.describe(stream.id());
        }
        begin(ofChildren);
    }

    boolean isReady() {
        return due.isEmpty() && !ready.isEmpty();
    }

    /** Whether no record will come any more. To be asked after {@link #next} has returned none. */
    boolean isOver() {
        if (follows && due.isEmpty()) {
            // Amazon may list the children of a shard some seconds after its end.
            stream = streams.describe(stream.id());
            begin(ofChildren);
            return order.isOver(stream);
        }
        return due.isEmpty();
    }

    /** A shard with its page. */
    private static final class Reader {
        private final ShardCursor cursor;
        private final @Nullable ShardCursor later;
        private final Queue<StreamRecord> records = new ArrayDeque<>();
        /** The number of the first change that was made after the start, once there is one. */
        private @Nullable BigInteger end;

        private boolean isAtEnd;

        Reader(ShardCursor cursor, @Nullable ShardCursor later) {
            this.cursor = cursor;
            this.later = later;
        }

        void fill(int limit) {
            List<StreamRecord> page = isAtEnd ? List.of() : cursor.read(limit);
            if (later != null && end == null && !page.isEmpty()) {
                end = later.read(1).stream().map(Reader::number).findFirst().orElse(null);
            }
            page.stream()
                    .filter(record -> end == null || number(record).compareTo(end) < 0)
                    .forEach(records::add);
            isAtEnd = later != null && (page.isEmpty() || records.size() < page.size());
        }

        private static BigInteger number(StreamRecord record) {
            return new BigInteger(record.sequenceNumber());
        }

        boolean isFinished() {
            return isAtEnd || cursor.isEnded();
        }
    }
}
