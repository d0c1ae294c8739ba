package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.StreamView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table at an endpoint that behaves as Amazon's may: its stream is late, has empty pages, splits its shards and trims them, and any request can fail. */
final class UnrulySource extends ForwardingStore implements Streams {

    static final String TABLE = "app";
    static final Duration LATEST = Duration.ofSeconds(2);

    private final Random random;
    private final Supplier<Instant> clock;
    private final StreamView view;
    private final List<Log> logs = new ArrayList<>();
    private StreamId stream = new StreamId(TABLE, "0");
    private Instant created = Instant.EPOCH;
    private long numbers = 1;
    double failing;
    int scans;

    /** A shard for the keys that leave a rest when they are divided. */
    private static final class Log {
        final String id;
        final @Nullable String parent;
        final int divisor;
        final int rest;
        final Instant listed;
        final List<StreamRecord> records = new ArrayList<>();
        final List<Instant> shown = new ArrayList<>();

        @Nullable
        Instant closed;

        Log(String id, @Nullable String parent, int divisor, int rest, Instant listed) {
            this.id = id;
            this.parent = parent;
            this.divisor = divisor;
            this.rest = rest;
            this.listed = listed;
        }
    }

    UnrulySource(ItemStore items, Random random, Supplier<Instant> clock, StreamView view) {
        super(items);
        this.random = random;
        this.clock = clock;
        this.view = view;
        replaceStream();
    }

    void replaceStream() {
        stream = new StreamId(TABLE, String.valueOf(numbers++));
        created = clock.get();
        logs.clear();
        logs.add(new Log("shard-" + numbers++, null, 1, 0, clock.get()));
    }

    private Instant soon() {
        return clock.get().plusMillis(random.nextLong(LATEST.toMillis()));
    }

    /** Closes a shard, and opens one or two children. */
    void rollOver() {
        List<Log> open = logs.stream().filter(log -> log.closed == null).toList();
        Log parent = open.get(random.nextInt(open.size()));
        int children = parent.divisor < 4 ? 1 + random.nextInt(2) : 1;
        Instant listed = Collections.max(List.of(soon(), parent.listed));
        parent.closed = clock.get();
        for (int child = 0; child < children; child++) {
            logs.add(new Log(
                    "shard-" + numbers++,
                    parent.id,
                    parent.divisor * children,
                    parent.rest + child * parent.divisor,
                    listed));
        }
    }

    /** @param item null deletes */
    void change(int id, @Nullable Item item) {
        PrimaryKey key = new PrimaryKey(AttributeValue.of(id), null);
        WriteResponse unused = write(
                item == null
                        ? new WriteRequest.Delete(TABLE, key, WriteOptions.DEFAULT)
                        : new WriteRequest.Put(TABLE, item, WriteOptions.DEFAULT));
        Log log = logs.stream()
                .filter(each -> each.closed == null && id % each.divisor == each.rest)
                .findFirst()
                .orElseThrow();
        log.records.add(new StreamRecord(
                item == null ? StreamRecord.Kind.REMOVE : StreamRecord.Kind.MODIFY,
                String.valueOf(numbers++),
                clock.get().truncatedTo(ChronoUnit.SECONDS),
                Item.of(Map.of("id", AttributeValue.of(id))),
                null,
                view.hasNewImage() ? item : null,
                false));
        log.shown.add(soon());
    }

    private void request() {
        if (random.nextDouble() < failing) {
            throw new StoreException(
                    random.nextBoolean() ? ErrorCode.UNAVAILABLE : ErrorCode.THROTTLED, "The source has failed");
        }
    }

    private boolean isTrimmed(Instant time) {
        return time.plus(RETENTION).isBefore(clock.get());
    }

    private Stream<Log> kept() {
        return logs.stream()
                .filter(log -> !log.listed.isAfter(clock.get()) && (log.closed == null || !isTrimmed(log.closed)));
    }

    private Log log(String id) {
        request();
        return kept().filter(log -> log.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "No such shard"));
    }

    @Override
    public Page scan(ScanRequest request) {
        request();
        scans++;
        return super.scan(new ScanRequest(TABLE, null, 0, 1, request.options().withLimit(1 + random.nextInt(12))));
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        request();
        int answered = 1 + random.nextInt(request.keys().size());
        BatchGetResponse some = super.batchGet(
                new BatchGetRequest(TABLE, request.keys().subList(0, answered), request.projection(), true));
        return new BatchGetResponse(
                some.items(), request.keys().subList(answered, request.keys().size()), some.consumed());
    }

    @Override
    public Streams streams() {
        return this;
    }

    @Override
    public List<StreamId> list(@Nullable String table) {
        request();
        return List.of(stream);
    }

    @Override
    public StreamDescription describe(StreamId id) {
        request();
        return new StreamDescription(
                id,
                id.equals(stream),
                view,
                created,
                List.of("id"),
                kept().filter(log -> id.equals(stream))
                        .map(log ->
                                new StreamDescription.Shard(log.id, log.parent, "0", log.closed == null ? null : "9"))
                        .toList());
    }

    @Override
    public String iterator(StreamId id, String shardId, ShardPosition from) {
        Log log = log(shardId);
        int place = 0;
        while (place < log.records.size() && precedes(log, place, from)) {
            place++;
        }
        if (from instanceof ShardPosition.Numbered
                && isTrimmed(log.records.get(place - 1).time())) {
            throw new StoreException(ErrorCode.TRIMMED, "The record was trimmed");
        }
        return shardId + " " + place + " " + clock.get();
    }

    private boolean precedes(Log log, int place, ShardPosition from) {
        if (from instanceof ShardPosition.Numbered numbered) {
            return Long.parseLong(log.records.get(place).sequenceNumber()) <= Long.parseLong(numbered.sequenceNumber());
        }
        return from == ShardPosition.End.LATEST
                ? !log.shown.get(place).isAfter(clock.get())
                : isTrimmed(log.records.get(place).time());
    }

    @Override
    public RecordPage read(StreamId id, String iterator, int limit) {
        String[] parts = iterator.split(" ", -1);
        Log log = log(parts[0]);
        if (Instant.parse(parts[2]).plus(Duration.ofMinutes(15)).isBefore(clock.get())) {
            throw new StoreException(ErrorCode.ITERATOR_EXPIRED, "The iterator has expired");
        }
        int from = Integer.parseInt(parts[1]);
        int to = from;
        boolean isEmpty = random.nextInt(4) == 0;
        while (!isEmpty
                && to < log.records.size()
                && to - from < limit
                && !log.shown.get(to).isAfter(clock.get())) {
            to++;
        }
        return new RecordPage(
                log.records.subList(from, to),
                log.closed != null && to == log.records.size() ? null : log.id + " " + to + " " + clock.get());
    }

    @Override
    public boolean isExact() {
        return false;
    }
}
