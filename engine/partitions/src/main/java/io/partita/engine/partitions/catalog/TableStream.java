package io.partita.engine.partitions.catalog;

import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.partitions.keyspace.ShardKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stream as the catalog has it. It outlives its table until its last shard has expired. Immutable.
 *
 * @param table the id of the table
 * @param name the last name of the table
 * @param shards by their numbers; never none
 */
public record TableStream(
        int table, String name, KeySchema key, StreamView view, Instant created, List<StreamShard> shards) {
    public TableStream {
        shards = List.copyOf(shards);
    }

    /** The stream that a table has just switched on. */
    static TableStream of(Table table, StreamView view) {
        Instant created = table.definition().settings().stream().created();
        return new TableStream(table.id(), table.name(), table.key(), view, created, List.of()).following(table, 0);
    }

    public StreamId id() {
        return StreamId.of(name, created);
    }

    public boolean isEnabled() {
        return shards.stream().anyMatch(StreamShard::isOpen);
    }

    /** The shard of a number, or null. */
    public @Nullable StreamShard shard(int number) {
        return shards.stream()
                .filter(shard -> shard.number() == number)
                .findFirst()
                .orElse(null);
    }

    public ShardKeys keys(StreamShard shard) {
        return ShardKeys.of(shard.partition(), created.toEpochMilli(), shard.range());
    }

    /** Whether this is the stream that a table has on. */
    boolean isOnIn(Table now) {
        StreamSettings settings = now.definition().settings().stream();
        return now.id() == table && settings.isOn() && settings.created().equals(created);
    }

    /**
     * With one open shard for each partition of the table, or with none if the stream is off. The same change closes a shard and
     * opens its children, so readers find them before it ends.
     *
     * @param now null if the table was dropped
     * @param version of the catalog that has the table so
     */
    TableStream following(@Nullable Table now, long version) {
        List<Partition> partitions =
                now != null && isOnIn(now) ? now.partitions().partitions() : List.of();
        Map<Integer, Partition> unserved = new LinkedHashMap<>();
        partitions.forEach(partition -> unserved.put(partition.id(), partition));
        List<StreamShard> next = new ArrayList<>();
        List<StreamShard> parents = new ArrayList<>();
        for (StreamShard shard : shards) {
            Partition partition = unserved.get(shard.partition());
            if (!shard.isOpen()) {
                next.add(shard);
            } else if (partition != null && shard.isOf(partition)) {
                unserved.remove(partition.id());
                next.add(shard);
            } else {
                parents.add(shard);
                next.add(shard.closed(version, 0));
            }
        }
        // The newest shard of a stream that is on is open, and so has not expired.
        int number = shards.isEmpty() ? 0 : shards.get(shards.size() - 1).number();
        for (Partition partition : unserved.values()) {
            int parent = parents.stream()
                    .filter(shard -> shard.range().contains(partition.range().start()))
                    .mapToInt(StreamShard::number)
                    .findFirst()
                    .orElse(0);
            next.add(new StreamShard(
                    ++number, parent, partition.id(), partition.range(), partition.replicaSetId(), 0, 0));
        }
        return new TableStream(table, now == null ? name : now.name(), key, view, created, next);
    }

    /** Without the shards that have been closed for longer than records are kept. The other closed ones get a time if they lack one. */
    TableStream aged(long nowMillis) {
        List<StreamShard> kept = shards.stream()
                .map(shard -> shard.isOpen() || shard.closedMillis() > 0
                        ? shard
                        : shard.closed(shard.closedVersion(), nowMillis))
                .filter(shard -> shard.isOpen() || nowMillis - shard.closedMillis() <= Streams.RETENTION.toMillis())
                .toList();
        return new TableStream(table, name, key, view, created, kept);
    }
}
