package io.partita.planner.queries.stream;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.StreamRecord;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One shard of a {@link ShardMerge}, with its page. For one thread. */
final class ShardReader {
    /** A cursor at the newest record is close to the next one, so its search is short. */
    private static final int EMPTY_PAGES_AT_THE_END = 10;

    private final ShardCursor cursor;
    private final @Nullable End end;
    private final Queue<StreamRecord> records = new ArrayDeque<>();
    private boolean isAtEnd;

    /** Where an open shard ends for a query that does not follow: at the first change after the start of the query. */
    static final class End {
        private final Supplier<ShardCursor> fromNow;
        private ShardCursor later;
        private @Nullable BigInteger number;

        End(Supplier<ShardCursor> fromNow) {
            this.fromNow = fromNow;
            this.later = fromNow.get();
        }

        private void search() {
            try {
                if (number == null) {
                    later.search(1, EMPTY_PAGES_AT_THE_END).forEach(first -> number = number(first));
                }
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.ITERATOR_EXPIRED) {
                    throw failure;
                }
                // A later end adds changes to the result, and loses none.
                later = fromNow.get();
            }
        }

        private boolean excludes(StreamRecord record) {
            return number != null && number(record).compareTo(number) >= 0;
        }

        private static BigInteger number(StreamRecord record) {
            return new BigInteger(record.sequenceNumber());
        }
    }

    /** @param end null to read until the shard is closed and has no more records */
    ShardReader(ShardCursor cursor, @Nullable End end) {
        this.cursor = cursor;
        this.end = end;
    }

    ShardCursor cursor() {
        return cursor;
    }

    /** The records at hand, which the caller removes. */
    Queue<StreamRecord> records() {
        return records;
    }

    /** Reads until it has a wanted record, or the shard has none now. */
    void fill(int limit, Predicate<StreamRecord> isWanted) {
        for (boolean hasMore = true; hasMore && records.isEmpty() && !isAtEnd; ) {
            CallLimit.current().check();
            List<StreamRecord> page = end == null ? cursor.read(limit) : pageBefore(end, limit);
            page.stream().filter(isWanted).forEach(records::add);
            hasMore = !page.isEmpty();
        }
    }

    private List<StreamRecord> pageBefore(End bound, int limit) {
        List<StreamRecord> page = cursor.search(limit, ShardCursor.MOST_EMPTY_PAGES);
        if (page.isEmpty()) {
            // A record that is known to exist is worth any number of empty pages.
            isAtEnd = bound.number == null;
            return page;
        }
        bound.search();
        isAtEnd = bound.excludes(page.get(page.size() - 1));
        return page.stream().filter(record -> !bound.excludes(record)).toList();
    }

    boolean isFinished() {
        return isAtEnd || cursor.isEnded();
    }

    /** Whether only empty pages say that a finished shard has no more records. */
    boolean hasEndedByEmptyPages() {
        return !cursor.isEnded() && end != null && end.number == null;
    }
}
