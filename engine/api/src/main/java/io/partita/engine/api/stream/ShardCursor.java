package io.partita.engine.api.stream;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads one shard, and replaces its iterator when that has expired. For one thread at a time.
 *
 * <p>Amazon may give any number of empty pages before a record. So a cursor first searches through many of them. When it has caught up,
 * each read is one request.
 */
public final class ShardCursor {
    /** After so many empty pages in a row, a search stops without a proof of the end. */
    public static final int MOST_EMPTY_PAGES = 200;

    /** The pause between two reads of an idle shard at Amazon, which takes about five a second from all readers together. */
    public static final Duration AMAZON_PAUSE = Duration.ofMillis(500);

    /** A page of fewer bytes has not ended for its size. */
    private static final int SHORT_PAGE_BYTES = 128 << 10;

    private final Streams streams;
    private final StreamId stream;
    private final StreamDescription.Shard shard;
    private final @Nullable Instant begun;

    private ShardPosition position;

    /** Records before this time are passed over. Not every endpoint can begin at a time. */
    private Instant earliest = Instant.MIN;

    private @Nullable String iterator;
    private boolean isCaughtUp;
    private boolean isPageFull;

    /** A cursor that does not know the time. From {@link ShardPosition.End#LATEST}, it fails if its iterator expires before a record. */
    public ShardCursor(Streams streams, StreamId stream, StreamDescription.Shard shard, ShardPosition from) {
        this(streams, stream, shard, from, null);
    }

    /**
     * Asks for the iterator at once, so that {@link ShardPosition.End#LATEST} means now.
     *
     * @param begun when the reader began. It stands for LATEST if the iterator expires, and a later record shows that the reader has caught up
     */
    public ShardCursor(
            Streams streams,
            StreamId stream,
            StreamDescription.Shard shard,
            ShardPosition from,
            @Nullable Instant begun) {
        this.streams = streams;
        this.stream = stream;
        this.shard = shard;
        this.begun = begun;
        this.position = from;
        this.isCaughtUp = from == ShardPosition.End.LATEST;
        this.iterator = open();
    }

    /** A cursor for a shard that has only just appeared, and so needs no search. */
    public static ShardCursor ofNewShard(
            Streams streams, StreamId stream, StreamDescription.Shard shard, ShardPosition from) {
        ShardCursor cursor = new ShardCursor(streams, stream, shard, from);
        cursor.isCaughtUp = true;
        return cursor;
    }

    private @Nullable String open() {
        if (position instanceof ShardPosition.Timed timed && !streams.isExact()) {
            earliest = timed.time().truncatedTo(ChronoUnit.SECONDS);
            position = ShardPosition.End.TRIM_HORIZON;
        }
        try {
            return streams.iterator(stream, shard.id(), position);
        } catch (StoreException failure) {
            return afterRemoval(failure);
        }
    }

    private @Nullable String afterExpiry(StoreException failure) {
        if (position == ShardPosition.End.LATEST) {
            // A new iterator at LATEST would skip the changes in between.
            if (begun == null) {
                throw failure;
            }
            position = new ShardPosition.Timed(begun);
        }
        isCaughtUp = false;
        return open();
    }

    /** A shard that is gone had only records that were trimmed. That is a loss only for a reader that has begun it. */
    private @Nullable String afterRemoval(StoreException failure) {
        if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
            throw failure;
        } else if (position instanceof ShardPosition.Numbered || (iterator != null && shard.isOpen())) {
            throw new StoreException(
                    ErrorCode.TRIMMED,
                    "The shard " + shard.id() + " has expired before it was read to its end",
                    failure);
        }
        return null;
    }

    public StreamDescription.Shard shard() {
        return shard;
    }

    /** Whether the shard is closed and all its records have been read. */
    public boolean isEnded() {
        return iterator == null;
    }

    /** Whether more records are likely to wait, so that the reader should not pause. */
    public boolean isBehind() {
        return isPageFull || searches();
    }

    private boolean searches() {
        return !streams.isExact() && !(isCaughtUp && shard.isOpen());
    }

    /**
     * The next records; none if there are none yet, or no more. Unless the streams are exact, only {@link #isEnded} proves the end.
     *
     * @throws StoreException TRIMMED if some have expired unread. After any failure, the next call tries the same again
     */
    public List<StreamRecord> read(int limit) {
        return read(limit, () -> searches() ? MOST_EMPTY_PAGES : 1);
    }

    /** As {@link #read}, but through so many empty pages where one does not prove the end, also after the cursor has caught up. */
    public List<StreamRecord> search(int limit, int emptyPages) {
        return read(limit, () -> streams.isExact() ? 1 : emptyPages);
    }

    /** The bound can grow during a read, because a cursor whose iterator has expired is behind again. */
    private List<StreamRecord> read(int limit, IntSupplier mostEmptyPages) {
        for (int empty = 0; iterator != null && empty < mostEmptyPages.getAsInt(); ) {
            List<StreamRecord> records = page(iterator, limit);
            List<StreamRecord> wanted = records.stream()
                    .filter(record -> !record.time().isBefore(earliest))
                    .toList();
            if (!wanted.isEmpty()) {
                isCaughtUp |=
                        begun != null && wanted.get(wanted.size() - 1).time().isAfter(begun);
                return wanted;
            }
            empty = records.isEmpty() ? empty + 1 : 0;
        }
        isCaughtUp = true;
        return List.of();
    }

    private List<StreamRecord> page(String at, int limit) {
        RecordPage page;
        try {
            page = streams.read(stream, at, limit);
        } catch (StoreException failure) {
            iterator = failure.code() == ErrorCode.ITERATOR_EXPIRED ? afterExpiry(failure) : afterRemoval(failure);
            return iterator == null ? List.of() : page(iterator, limit);
        }
        List<StreamRecord> records = page.records();
        if (!records.isEmpty()) {
            position =
                    new ShardPosition.Numbered(records.get(records.size() - 1).sequenceNumber(), false);
        }
        iterator = page.next();
        isPageFull = records.size() == limit
                || records.stream().mapToInt(StreamRecord::sizeBytes).sum() > SHORT_PAGE_BYTES;
        return records;
    }
}
