package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.ConversionWriter;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.storage.OrderedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the items of earlier generations as they are read by now. No result depends on it: it spares reads the conversion, erases
 * dropped values, and lets streams show the change.
 */
public record ConversionSweep(ReplicaSets sets) {

    /** The pause before the sweep looks again at what it could not convert. */
    public static final Duration PAUSE = Duration.ofMillis(250);

    /** The writes of clients wait behind a step, so it is small. */
    private static final int MOST_ITEMS = 100;

    private static final int MOST_BYTES = 512 << 10;

    /** Whether a replica may have items of earlier generations. */
    public static boolean concerns(Replica replica) {
        return unfinished(replica).findAny().isPresent();
    }

    private static Stream<PartitionPlace> unfinished(Replica replica) {
        Catalog catalog = replica.catalog();
        return !catalog.hasConversions()
                ? Stream.empty()
                : catalog.partitions().values().stream()
                        .filter(place -> place.index() == null
                                && place.partition().isServedBy(replica.replicaSetId())
                                && ConversionWriter.takes(place.table())
                                && !catalog.forks().concern(place.table())
                                && !rest(replica, place).isEmpty());
    }

    private static KeyRange rest(Replica replica, PartitionPlace place) {
        return ConversionWriter.rest(replica.store(), place.table(), place.partition());
    }

    /** Converts the next items of a replica that leads, and returns whether it has come further. A partition that moves waits until it has arrived. */
    public boolean step(Replica replica) {
        return unfinished(replica)
                .filter(place -> place.partition().relocation() == null
                        && replica.changes().backlog(place.partition().id()) < ExpirySweep.MOST_BACKLOG)
                .anyMatch(place -> sets.set(replica.replicaSetId())
                                .propose(List.of(next(replica, place)))
                                .get(0)
                                .get()
                        == Result.Done.DONE);
    }

    private static UpkeepCommand next(Replica replica, PartitionPlace place) {
        ConversionHistory conversions = place.table().conversions();
        KeyRange rest = rest(replica, place);
        List<byte[]> keys = new ArrayList<>();
        byte[] next = rest.to();
        try (OrderedStore.Entries items = replica.store().range(rest.from(), rest.to(), false)) {
            for (int bytes = 0; items.next(); ) {
                if (keys.size() == MOST_ITEMS || bytes >= MOST_BYTES) {
                    next = items.key();
                    break;
                }
                byte[] value = items.value();
                bytes += value.length;
                if (ItemGenerations.isOutdated(conversions, ItemEncoding.decode(value))) {
                    keys.add(items.key());
                }
            }
        }
        return new UpkeepCommand.ConvertItems(place.partition().id(), conversions.generation(), keys, next);
    }
}
