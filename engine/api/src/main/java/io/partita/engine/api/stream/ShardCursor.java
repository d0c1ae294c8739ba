package io.partita.engine.api.stream;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one shard, and replaces its iterator when that has expired. For one thread at a time. */
public final class ShardCursor {
    /** How many empty pages of an open shard count as its present end where one page does not prove it. */
    private static final int MOST_EMPTY_PAGES = 10;

    private final Streams streams;
    private final StreamId stream;
    private final StreamDescription.Shard shard;
    /** Records before this time are passed over. Not every endpoint can begin at a time. */
    private final Instant earliest;

    private ShardPosition position;
    private @Nullable String iterator;
    private boolean isEnded;

    /** Asks for the iterator at once, so that {@link ShardPosition.End#LATEST} means now. */
    public ShardCursor(Streams streams, StreamId stream, StreamDescription.Shard shard, ShardPosition from) {
        this.streams = streams;
        this.stream = stream;
        this.shard = shard;
        Instant since = from instanceof ShardPosition.Timed timed && !streams.isExact() ? timed.time() : null;
        this.earliest = since == null ? Instant.MIN : since.truncatedTo(ChronoUnit.SECONDS);
        this.position = since == null ? from : ShardPosition.End.TRIM_HORIZON;
        this.iterator = open();
    }

    private @Nullable String open() {
        try {
            return streams.iterator(stream, shard.id(), position);
        } catch (StoreException failure) {
            return expired(failure);
        }
    }

    /** A shard that is gone had only records that were trimmed. That is a loss only for a reader that has begun it. */
    private @Nullable String expired(StoreException failure) {
        if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
            throw failure;
        } else if (position instanceof ShardPosition.Numbered) {
            throw new StoreException(
                    ErrorCode.TRIMMED,
                    "The shard " + shard.id() + " has expired before it was read to its end",
                    failure);
        }
        isEnded = true;
        return null;
    }

    public StreamDescription.Shard shard() {
        return shard;
    }

    /** Whether the shard is closed and all its records have been read. */
    public boolean isEnded() {
        return isEnded;
    }

    /**
     * The next records; none if there are none yet, or no more.
     *
     * @throws StoreException TRIMMED if some have expired unread. After any failure, the next call tries the same again
     */
    public List<StreamRecord> read(int limit) {
        int emptyPages = streams.isExact() ? 1 : MOST_EMPTY_PAGES;
        while (emptyPages > 0 && iterator != null) {
            List<StreamRecord> records = page(iterator, limit);
            List<StreamRecord> wanted = records.stream()
                    .filter(record -> !record.time().isBefore(earliest))
                    .toList();
            if (!wanted.isEmpty()) {
                return wanted;
            }
            emptyPages -= records.isEmpty() ? 1 : 0;
        }
        return List.of();
    }

    private List<StreamRecord> page(String at, int limit) {
        RecordPage page;
        try {
            page = streams.read(stream, at, limit);
        } catch (StoreException failure) {
            iterator = failure.code() == ErrorCode.ITERATOR_EXPIRED ? open() : expired(failure);
            return iterator == null ? List.of() : page(iterator, limit);
        }
        List<StreamRecord> records = page.records();
        if (!records.isEmpty()) {
            position =
                    new ShardPosition.Numbered(records.get(records.size() - 1).sequenceNumber(), false);
        }
        iterator = page.next();
        isEnded = iterator == null;
        return records;
    }
}
