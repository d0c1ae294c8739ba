package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One attempt of {@link OptimisticReads}. It notes what it reads in each replica set, and at which position of the log. Safe for any number of threads. */
final class ReadAttempt {
    /** A byte of a range counts several times, so that the ranges of a check fit a message. */
    private static final int WEIGHT_OF_RANGES = 8;

    private final Tables tables;
    private final ReplicaSets sets;
    private final boolean isAtLeaders;

    /** By replica set and position. */
    private final Map<Integer, Map<Long, List<KeyRange>>> ranges = new TreeMap<>();

    /** By table. */
    private final Map<Integer, IndexReads> indexReads = new ConcurrentHashMap<>();

    private long bytesLeft;
    private volatile boolean isAbandoned;

    /**
     * What is read of the global indexes of one table.
     *
     * @param items by replica set, its parts of the table
     * @param positions by replica set, how far the indexes had its changes
     */
    private record IndexReads(Map<Integer, KeyRanges> items, Map<Integer, Long> positions, List<KeyRange> entries) {}

    /** @param isAtLeaders whether it reads at the leaders and lets indexes catch up first, because an earlier attempt was overtaken */
    ReadAttempt(Tables tables, ReplicaSets sets, boolean isAtLeaders, long mostBytes) {
        this.tables = tables;
        this.sets = sets;
        this.isAtLeaders = isAtLeaders;
        this.bytesLeft = mostBytes;
    }

    synchronized long bytesLeft() {
        return bytesLeft;
    }

    /** Whether it has refused a read, because it had read too much. */
    boolean isAbandoned() {
        return isAbandoned;
    }

    SetReads in(int replicaSetId) {
        return new SetReads() {
            @Override
            public @Nullable Item get(byte[] storageKey, boolean consistent) {
                return getEach(List.of(storageKey), consistent).get(0);
            }

            @Override
            public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
                NotedRead read = new NotedRead(replicaSetId, null);
                List<@Nullable Item> items = read.replica().getEach(storageKeys, false);
                read.note(
                        storageKeys.stream().map(KeyRange::ofKey).toList(),
                        items.stream()
                                .filter(Objects::nonNull)
                                .mapToLong(Item::sizeBytes)
                                .sum());
                return items;
            }

            @Override
            public PartialPage read(PageRequest request, boolean consistent) {
                return beginRead(request, consistent).get();
            }

            @Override
            public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
                NotedRead read = new NotedRead(replicaSetId, indexReads(request.keyspace()));
                return read.replica().beginRead(request, false).map(page -> {
                    read.note(request.rangesUpTo(page.lastKey()), page.bytes());
                    return page;
                });
            }

            @Override
            public OptionalLong count(PageRequest request, boolean consistent) {
                NotedRead read = new NotedRead(replicaSetId, indexReads(request.keyspace()));
                OptionalLong count = read.replica().count(request, false);
                read.note(request.ranges(), 0);
                return count;
            }
        };
    }

    private final class NotedRead {
        private final int replicaSetId;
        private final @Nullable IndexReads index;
        private long position = Long.MAX_VALUE;

        NotedRead(int replicaSetId, @Nullable IndexReads index) {
            this.replicaSetId = replicaSetId;
            this.index = index;
        }

        SetReads replica() {
            if (bytesLeft() <= 0) {
                isAbandoned = true;
                throw new StoreException(ErrorCode.SNAPSHOT_GONE, "The read is too large to do without a snapshot");
            }
            return sets.set(replicaSetId).unchecked(isAtLeaders, reached -> position = Math.min(position, reached));
        }

        void note(List<KeyRange> read, long bytes) {
            synchronized (ReadAttempt.this) {
                ranges.computeIfAbsent(replicaSetId, id -> new TreeMap<>())
                        .computeIfAbsent(position, since -> new ArrayList<>())
                        .addAll(read);
                if (index != null) {
                    index.entries().addAll(read);
                }
                bytesLeft -= bytes;
                for (KeyRange range : read) {
                    bytesLeft -= (long) WEIGHT_OF_RANGES * (range.from().length + range.to().length);
                }
            }
        }
    }

    /** Prepares a read of a global index, or returns null for another keyspace. */
    private @Nullable IndexReads indexReads(Keyspace keyspace) {
        if (keyspace.space() != Space.GLOBAL_INDEX) {
            return null;
        }
        PartitionPlace place =
                tables.known().place(keyspace.range(HashRange.ALL).from());
        if (place == null) {
            throw CatalogRefusals.moved();
        }
        Table table = place.table();
        if (!indexReads.containsKey(table.id())) {
            SetRanges parts = new SetRanges();
            parts.addAll(table.items(), table.partitions());
            Map<Integer, KeyRanges> items = parts.bySet();
            Map<Integer, Pending<Long>> asked = new TreeMap<>();
            items.keySet().forEach(id -> asked.put(id, sets.set(id).indexedPosition(table.id(), isAtLeaders)));
            Map<Integer, Long> positions = new TreeMap<>();
            asked.forEach((id, position) -> positions.put(id, position.get()));
            indexReads.putIfAbsent(table.id(), new IndexReads(items, positions, new ArrayList<>()));
        }
        return indexReads.get(table.id());
    }

    /** Asks all replica sets at once whether the reads are still current. */
    boolean isConfirmed() {
        // A read that was overtaken once would spoil the round of others, and has no time to lose.
        return sets.confirm(checks(), !isAtLeaders);
    }

    private synchronized Map<Integer, ReadCheck> checks() {
        Map<Integer, ReadCheck> checks = new TreeMap<>();
        IntFunction<ReadCheck> ofSet =
                id -> checks.computeIfAbsent(id, absent -> new ReadCheck(new ArrayList<>(), new ArrayList<>()));
        ranges.forEach((id, byPosition) -> byPosition.forEach(
                (since, read) -> ofSet.apply(id).reads().add(new ReadCheck.Read(since, KeyRanges.of(read)))));
        indexReads.forEach((table, index) -> {
            KeyRanges entries = KeyRanges.of(index.entries());
            index.items()
                    .forEach((id, items) -> ofSet.apply(id)
                            .sources()
                            .add(new ReadCheck.Source(table, index.positions().get(id), items, entries)));
        });
        return checks;
    }
}
