package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.Pending;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.TableStreams;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.storage.OrderedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Removes the records of streams that are older than a day, and has the catalog forget their shards. For one thread. */
public final class StreamTrimming {
    /** Each trimming leaves a range tombstone in the store, so it is rare. */
    public static final Duration PAUSE = Duration.ofMinutes(10);

    private final ReplicaSets sets;
    private final Supplier<Catalog> catalog;
    private final LongSupplier millis;

    /**
     * @param catalog as the metadata set has it, perhaps some seconds ago
     * @param millis the date
     */
    public StreamTrimming(ReplicaSets sets, Supplier<Catalog> catalog, LongSupplier millis) {
        this.sets = sets;
        this.catalog = catalog;
        this.millis = millis;
    }

    /** Whether a replica has shards, or keeps a catalog with streams. */
    public static boolean concerns(Replica replica) {
        return !replica.catalog().streams().all().isEmpty()
                || !shards(replica.store()).isEmpty();
    }

    /** Trims all shards of a replica that leads. */
    public void step(Replica replica) {
        long now = millis.getAsLong();
        Set<ShardKeys> listed = new HashSet<>();
        catalog.get()
                .streams()
                .all()
                .forEach(stream -> stream.shards().forEach(shard -> listed.add(stream.keys(shard))));
        List<Command> commands = new ArrayList<>();
        long horizon = TimeUnit.MILLISECONDS.toMicros(now - Streams.RETENTION.toMillis());
        for (ShardKeys shard : shards(replica.store())) {
            long last = lastUpTo(replica.store(), shard, horizon);
            if (last > 0) {
                commands.add(new UpkeepCommand.TrimShard(shard, last));
            } else if (!listed.contains(shard) && lastUpTo(replica.store(), shard, SequenceNumber.LAST_POSITION) == 0) {
                commands.add(new UpkeepCommand.RemoveShard(shard));
            }
        }
        TableStreams own = replica.catalog().streams();
        if (!own.aged(now).equals(own)) {
            commands.add(new CatalogCommand.AgeStreams(now));
        }
        if (!commands.isEmpty()) {
            sets.set(replica.replicaSetId()).propose(commands).forEach(Pending::get);
        }
    }

    private static List<ShardKeys> shards(OrderedStore store) {
        List<ShardKeys> shards = new ArrayList<>();
        for (byte[] from = ShardKeys.ALL.from(); ; ) {
            try (OrderedStore.Entries rows = store.range(from, ShardKeys.ALL.to(), false)) {
                if (!rows.next()) {
                    return shards;
                }
                ShardKeys shard = ShardKeys.of(rows.key());
                shards.add(shard);
                from = shard.after(0).to();
            }
        }
    }

    /** The position of the last record up to a position, or 0 if there is none. */
    private static long lastUpTo(OrderedStore store, ShardKeys shard, long position) {
        try (OrderedStore.Entries rows = store.range(shard.key(1), shard.key(Math.max(1, position) + 1), true)) {
            return rows.next() ? ShardKeys.positionOf(rows.key()) : 0;
        }
    }
}
