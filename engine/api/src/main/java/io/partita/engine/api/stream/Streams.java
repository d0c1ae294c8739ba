package io.partita.engine.api.stream;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a store. A stream has each change of an item once, and the changes of one item in their order, if a shard is read to its end
 * before its children. Safe for any number of threads; every failure is a {@link StoreException}.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_Operations_Amazon_DynamoDB_Streams.html">API
 * reference</a>.
 */
public interface Streams {
    /** How long a record is kept at least. */
    Duration RETENTION = Duration.ofHours(24);

    /** The most records of a page. */
    int MAX_RECORDS = 1_000;

    /**
     * The streams that are on, and those that may still have records, by table and then oldest first.
     *
     * @param table null for all. The table may have been dropped
     */
    List<StreamId> list(@Nullable String table);

    /**
     * A stream with all its shards.
     *
     * @throws StoreException RESOURCE_NOT_FOUND
     */
    StreamDescription describe(StreamId stream);

    /**
     * An iterator for {@link #read}.
     *
     * @throws StoreException RESOURCE_NOT_FOUND; VALIDATION for a sequence number of another shard; TRIMMED
     */
    String iterator(StreamId stream, String shardId, ShardPosition from);

    /**
     * The next records of a shard, up to 1 MB.
     *
     * @throws StoreException RESOURCE_NOT_FOUND; VALIDATION for an iterator that the store has not made; TRIMMED; ITERATOR_EXPIRED
     */
    RecordPage read(StreamId stream, String iterator, int limit);

    /** Whether an empty page proves that the reader has every acknowledged change of its shard. At Amazon it does not. */
    boolean isExact();
}
