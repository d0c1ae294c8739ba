package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.StreamShard;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.catalog.TableStream;
import io.partita.engine.partitions.partition.shards.ShardPage;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.draft.Drafts;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shards of streams in the catalog, and reads them in their replica sets. An iterator is the sequence number after which to read, so
 * it holds on every node and never expires.
 */
final class StreamReads implements Streams {
    private static final Pattern SHARD_ID = Pattern.compile("shardId-(0[0-9]{19})-[0-9a-f]{8}");

    private final Tables tables;
    private final ReplicaSets sets;
    private final Drafts drafts;

    StreamReads(Tables tables, ReplicaSets sets, Drafts drafts) {
        this.drafts = drafts;
        this.tables = tables;
        this.sets = sets;
    }

    @Override
    public List<StreamId> list(@Nullable String table) {
        return tables.refreshed().streams().all().stream()
                .filter(stream -> table == null || stream.name().equals(table))
                .map(TableStream::id)
                .distinct()
                .toList();
    }

    @Override
    public StreamDescription describe(StreamId id) {
        TableStream stream = find(tables.refreshed(), id);
        List<StreamDescription.Shard> shards = stream.shards().stream()
                .map(shard -> new StreamDescription.Shard(
                        shardId(stream, shard.number()),
                        shard.parent() == 0 ? null : shardId(stream, shard.parent()),
                        new SequenceNumber(shard.number(), 0).text(),
                        shard.isOpen()
                                ? null
                                : new SequenceNumber(shard.number(), SequenceNumber.LAST_POSITION).text()))
                .toList();
        return new StreamDescription(
                id,
                stream.isEnabled(),
                stream.view(),
                stream.created(),
                stream.key().attributes().stream()
                        .map(KeySchema.KeyAttribute::name)
                        .toList(),
                shards);
    }

    private static TableStream find(Catalog catalog, StreamId id) {
        TableStream stream = catalog.streams().find(id);
        if (stream == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Stream does not exist");
        }
        return stream;
    }

    /** The service has the time of the shard's creation there. Readers rely only on its order. */
    private static String shardId(TableStream stream, int number) {
        long millis = stream.created().toEpochMilli() + number;
        return String.format(
                Locale.ROOT, "shardId-%020d-%08x", millis, Objects.hash(stream.table(), millis) * 0x9E3779B1);
    }

    /** A shard with its stream. */
    private record Found(TableStream stream, StreamShard shard) {
        String iterator(long after) {
            return new SequenceNumber(shard.number(), after).text();
        }
    }

    /** Only a shard that is not known yet costs a look at the metadata set. */
    private Found find(StreamId id, ToIntFunction<TableStream> number) {
        TableStream stream = tables.known().streams().find(id);
        if (stream == null || stream.shard(number.applyAsInt(stream)) == null) {
            stream = find(tables.refreshed(), id);
        }
        StreamShard shard = stream.shard(number.applyAsInt(stream));
        if (shard == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Shard does not exist");
        }
        return new Found(stream, shard);
    }

    private static int numberOf(String shardId, TableStream stream) {
        Matcher form = SHARD_ID.matcher(shardId);
        int number = form.matches()
                ? (int) (Long.parseUnsignedLong(form.group(1))
                        - stream.created().toEpochMilli())
                : 0;
        return shardId(stream, number).equals(shardId) ? number : 0;
    }

    @Override
    public String iterator(StreamId id, String shardId, ShardPosition from) {
        Found found = find(id, stream -> numberOf(shardId, stream));
        if (from instanceof ShardPosition.Numbered numbered) {
            SequenceNumber number = SequenceNumber.parse(numbered.sequenceNumber());
            if (number == null || number.shard() != found.shard().number()) {
                throw StoreException.validation("Invalid SequenceNumber for the shard");
            }
            long after = Math.max(0, number.position() - (numbered.isIncluded() ? 1 : 0));
            ShardPage unused = untrimmed(found, after, 0);
            return found.iterator(after);
        } else if (from instanceof ShardPosition.Timed timed) {
            long after = ChronoUnit.MICROS.between(Instant.EPOCH, timed.time()) - 1;
            return found.iterator(Math.max(after, untrimmed(found, 0, 0).trimmed()));
        }
        boolean isLatest = from instanceof ShardPosition.End end && end == ShardPosition.End.LATEST;
        return found.iterator(isLatest ? now(found) : 0);
    }

    /** The present end of a shard lies behind the records of each commit that readers of its table can see. */
    private long now(Found found) {
        Table table = tables.known().table(found.stream().table());
        if (table != null && table.takesInCommit()) {
            drafts.completeStream(table.name());
        }
        return untrimmed(found, 0, 0).time();
    }

    @Override
    public RecordPage read(StreamId id, String iterator, int limit) {
        SequenceNumber after = SequenceNumber.parse(iterator);
        if (after == null) {
            throw StoreException.validation("Invalid ShardIterator");
        } else if (limit < 1 || limit > MAX_RECORDS) {
            throw StoreException.validation("A page of a stream has 1 to " + MAX_RECORDS + " records, not " + limit);
        }
        Found found = find(id, stream -> after.shard());
        ShardPage page = untrimmed(found, after.position(), limit);
        List<StreamRecord> records = page.records().stream()
                .map(record -> record.decode(found.stream(), after.shard()))
                .toList();
        String next =
                records.isEmpty() ? iterator : records.get(records.size() - 1).sequenceNumber();
        return new RecordPage(records, page.isLast() ? null : next);
    }

    /** @param after 0 for the oldest record that is kept */
    private ShardPage untrimmed(Found found, long after, int limit) {
        StreamShard shard = found.shard();
        ShardPage page = sets.set(shard.replicaSetId())
                .read(new ShardRead(
                        found.stream().table(), found.stream().keys(shard), shard.closedVersion(), after, limit));
        if (after > 0 && after < page.trimmed()) {
            throw new StoreException(
                    ErrorCode.TRIMMED, "The operation attempted to read past the oldest stream record in a shard");
        }
        return page;
    }

    @Override
    public boolean isExact() {
        return true;
    }
}
