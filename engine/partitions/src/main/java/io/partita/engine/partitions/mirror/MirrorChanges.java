package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardFollower;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.partitions.load.job.BackupHost;
import io.partita.engine.partitions.mirror.MirrorRecord.ShardMark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the stream of the source, and judges how old the mirror is. For one thread. */
final class MirrorChanges {

    /** The clocks of the source and of the follower may differ by so much. */
    private static final Duration SKEW = Duration.ofMinutes(15);

    /** The number of a record that is older may soon be trimmed, and is then no place to resume at. */
    private static final Duration IDLE = Streams.RETENTION.dividedBy(2);

    /** A mirror of this age searches each shard through so many empty pages. */
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    private static final int EMPTY_PAGES = 10;

    /** No source starts again within this time. */
    private static final Duration RESTART = Duration.ofMillis(500);

    private final ItemStore source;
    private final MirrorRecord record;
    private final MirrorTable table;
    private final BackupHost host;
    private final ShardFollower shards;
    private Instant lastAnswer;

    /** Begins behind the newest records if the table has just been cleared, and otherwise at the marks of the record. */
    MirrorChanges(ItemStore source, StreamDescription stream, MirrorRecord record, MirrorTable table, BackupHost host) {
        this.source = source;
        this.record = record;
        this.table = table;
        this.host = host;
        boolean isNew = record.phase == MirrorState.Phase.CLEARING;
        if (isNew) {
            record.stream = stream.id().label();
            record.begun = host.now();
            record.through = record.begun;
            stream.shards().stream()
                    .filter(shard -> !shard.isOpen())
                    .forEach(shard -> record.shards.put(shard.id(), ShardMark.FINISHED));
        } else {
            checkWhole(stream);
            checkMarks(stream);
        }
        this.shards = new ShardFollower(
                source.streams(),
                stream,
                shard ->
                        record.shards.getOrDefault(shard.id(), ShardMark.OPENED).isFinished(),
                shard -> new ShardCursor(
                        source.streams(),
                        stream.id(),
                        shard,
                        isNew ? ShardPosition.End.LATEST : position(shard),
                        isNew ? record.begun.minus(SKEW) : host.now()));
        noteShards();
        lastAnswer = host.now();
    }

    /** A server whose directory was replaced by an older copy has the same stream, but lacks records that the mirror has applied. */
    private void checkMarks(StreamDescription stream) {
        Streams streams = source.streams();
        record.shards.forEach((shard, mark) -> {
            if (streams.isExact() && mark.time().isAfter(host.now().minus(IDLE))) {
                String iterator = streams.iterator(stream.id(), shard, new ShardPosition.Numbered(mark.number(), true));
                if (streams.read(stream.id(), iterator, 1).records().stream()
                        .noneMatch(first -> first.sequenceNumber().equals(mark.number()))) {
                    throw new StoreException(ErrorCode.TRIMMED, "The source has lost changes that the mirror has");
                }
            }
        });
    }

    private void checkWhole(StreamDescription stream) {
        Set<String> listed = listed(stream);
        if (!stream.id().label().equals(record.stream)
                || record.shards.entrySet().stream()
                        .anyMatch(shard -> !shard.getValue().isFinished() && !listed.contains(shard.getKey()))) {
            throw new StoreException(ErrorCode.TRIMMED, "The source has another stream, or has lost a shard");
        }
        checkAge();
    }

    /** A shard without a mark does not show that records were trimmed. */
    private void checkAge() {
        if (isTrimmed(record.through, host.now())) {
            throw new StoreException(ErrorCode.TRIMMED, "The mirror is older than the records of its stream");
        }
    }

    /** Whether a stream may lack the records of a time. */
    static boolean isTrimmed(Instant time, Instant now) {
        return time.plus(Streams.RETENTION).minus(SKEW).isBefore(now);
    }

    private static Set<String> listed(StreamDescription stream) {
        return stream.shards().stream().map(StreamDescription.Shard::id).collect(Collectors.toSet());
    }

    private ShardPosition position(StreamDescription.Shard shard) {
        ShardMark mark = record.shards.getOrDefault(shard.id(), ShardMark.OPENED);
        Instant idle = record.through.minus(IDLE);
        return mark.time().isAfter(idle) && !mark.number().isEmpty()
                ? new ShardPosition.Numbered(mark.number(), false)
                : new ShardPosition.Timed(Collections.max(List.of(idle, record.begun.minus(SKEW))));
    }

    private void noteShards() {
        record.shards.keySet().retainAll(listed(shards.stream()));
        shards.cursors()
                .forEach(cursor -> record.shards.putIfAbsent(cursor.shard().id(), ShardMark.OPENED));
    }

    /** Applies a page of each shard, and returns whether more records are likely to wait. The caller commits the new age. */
    boolean round() {
        checkAge();
        Instant reached = host.now();
        boolean isBehind = false;
        for (ShardCursor cursor : shards.cursors()) {
            List<StreamRecord> page = read(cursor);
            if (lastAnswer.plus(RESTART).isBefore(host.now())) {
                checkMarks(shards.stream());
            }
            lastAnswer = host.now();
            Instant last =
                    page.isEmpty() ? record.through : page.get(page.size() - 1).time();
            if (!cursor.isEnded() && cursor.isBehind()) {
                isBehind = true;
                reached = Collections.min(List.of(reached, last));
                // A record that is read again makes an item older, until the later ones follow.
                record.through = Collections.min(List.of(record.through, last));
            }
            if (page.isEmpty()) {
                mark(cursor, page);
            } else if (shards.stream().view().hasNewImage()) {
                applyImages(cursor, page);
            } else {
                applyKeys(cursor, page);
            }
        }
        int before = record.shards.size();
        boolean wereAll = shards.endRound();
        noteShards();
        if (!shards.stream().isEnabled()) {
            throw new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "the stream of the source has ended");
        }
        record.through = wereAll ? reached : Collections.min(List.of(reached, record.through));
        return isBehind || record.shards.size() > before;
    }

    /** After an outage, one empty page does not show that a shard has no more records. */
    private List<StreamRecord> read(ShardCursor cursor) {
        List<StreamRecord> page = cursor.read(MirrorTable.BATCH);
        return page.isEmpty() && record.through.plus(OUTAGE).isBefore(host.now())
                ? cursor.search(MirrorTable.BATCH, EMPTY_PAGES)
                : page;
    }

    private void mark(ShardCursor cursor, List<StreamRecord> page) {
        if (cursor.isEnded()) {
            record.shards.put(cursor.shard().id(), ShardMark.FINISHED);
        } else if (!page.isEmpty()) {
            StreamRecord last = page.get(page.size() - 1);
            record.shards.put(cursor.shard().id(), new ShardMark(false, last.sequenceNumber(), last.time()));
        }
    }

    private void applyImages(ShardCursor cursor, List<StreamRecord> page) {
        Map<PrimaryKey, @Nullable Item> latest = new LinkedHashMap<>();
        page.forEach(change -> latest.put(table.keyOf(change.keys()), change.newImage()));
        mark(cursor, page);
        table.write(
                latest.values().stream().filter(Objects::nonNull).toList(),
                latest.keySet().stream().filter(key -> latest.get(key) == null).toList());
    }

    /** Copies the items that the source has now. They may be large, so each answer is a commit, and the mark follows the last one. */
    private void applyKeys(ShardCursor cursor, List<StreamRecord> page) {
        Deque<PrimaryKey> left = page.stream()
                .map(change -> table.keyOf(change.keys()))
                .distinct()
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!left.isEmpty()) {
            List<PrimaryKey> keys = Stream.generate(left::remove)
                    .limit(Math.min(left.size(), BatchGetRequest.MAX_KEYS))
                    .toList();
            BatchGetResponse response = source.batchGet(new BatchGetRequest(record.table, keys, Projection.ALL, true));
            Set<PrimaryKey> gone = new HashSet<>(keys);
            response.unprocessed().forEach(gone::remove);
            response.items().forEach(item -> gone.remove(table.keyOf(item)));
            left.addAll(response.unprocessed());
            record.count(0, response.consumed());
            if (left.isEmpty()) {
                mark(cursor, page);
            }
            table.write(response.items(), gone);
            if (!response.unprocessed().isEmpty()) {
                host.pause(ShardCursor.AMAZON_PAUSE);
            }
        }
    }
}
